/// `belt upgrade` with its older spellings, and `belt repair`.
@NullMarked
package belt.cli.command.upgrade;

import org.jspecify.annotations.NullMarked;
