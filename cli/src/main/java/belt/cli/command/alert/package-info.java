/// `belt alert`.
@NullMarked
package belt.cli.command.alert;

import org.jspecify.annotations.NullMarked;
