package belt.playbooks.module.file;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What `stat` on a node printed.
///
/// @param lines the fields, then if they were asked for the checksum, the link's target, the resolved path, and what
/// the account may do with it: `rw-`
record FileStat(String path, List<String> lines) {
    Map<String, @Nullable Object> values() {
        String[] fields = lines.getFirst().split(" ", 12);
        String kind = fields[11];
        int mode = Integer.parseInt(fields[0], 8);
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("exists", true);
        values.put("path", path);
        values.put("mode", String.format("%04o", mode));
        List<String> numbers = List.of("size", "uid", "gid");
        for (int i = 0; i < numbers.size(); i++) {
            values.put(numbers.get(i), Long.valueOf(fields[i + 1]));
        }
        values.put("pw_name", fields[4]);
        values.put("gr_name", fields[5]);
        values.put("atime", Double.valueOf(fields[6]));
        values.put("mtime", Double.valueOf(fields[7]));
        values.put("ctime", Double.valueOf(fields[8]));
        values.put("inode", Long.valueOf(fields[9]));
        values.put("nlink", Long.valueOf(fields[10]));
        values.put("isreg", kind.contains("regular"));
        values.put("isdir", kind.equals("directory"));
        values.put("islnk", kind.equals("symbolic link"));
        values.put("issock", kind.equals("socket"));
        values.put("isfifo", kind.equals("fifo"));
        values.put("isblk", kind.equals("block special file"));
        values.put("ischr", kind.equals("character special file"));
        values.put("executable", (mode & 0111) != 0);
        values.put("isuid", (mode & 04000) != 0);
        values.put("isgid", (mode & 02000) != 0);
        List<String> rights =
                List.of("rusr", "wusr", "xusr", "rgrp", "wgrp", "xgrp", "roth", "woth", "xoth");
        for (int i = 0; i < rights.size(); i++) {
            values.put(rights.get(i), (mode & 0400 >> i) != 0);
        }
        if (lines.size() == 1) {
            return values;
        }
        values.put("readable", lines.get(4).contains("r"));
        values.put("writeable", lines.get(4).contains("w"));
        values.put("executable", lines.get(4).contains("x"));
        if (!lines.get(1).isEmpty()) {
            values.put("checksum", lines.get(1));
        }
        if (kind.equals("symbolic link")) {
            values.put("lnk_target", lines.get(2));
            values.put("lnk_source", lines.get(3));
        }
        return values;
    }
}
