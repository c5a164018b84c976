/// The write-ahead logs of SQLite databases that containers mount as single files.
@NullMarked
package belt.agent.sqlite;

import org.jspecify.annotations.NullMarked;
