package belt.core.tar;

import java.io.IOException;
import java.io.InputStream;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.jspecify.annotations.Nullable;

/// Reads a tar archive (ustar, pax or GNU) from a stream, which it never closes. As a stream it is the current entry's content.
public final class TarInput extends InputStream {
    private final StrictArchive archive;
    private long contentOffset;

    public TarInput(InputStream in) {
        this.archive = new StrictArchive(in);
    }

    /// Goes to the next regular file.
    ///
    /// @return its name; empty at the archive's end
    /// @throws IOException also if it is no archive, or ends too early
    public Optional<String> nextFile() throws IOException {
        for (Optional<TarEntry> entry = next(); entry.isPresent(); entry = next()) {
            if (entry.get().isFile()) {
                return entry.map(TarEntry::name);
            }
        }
        return Optional.empty();
    }

    /// Advances to the next entry of any type, skipping unread content.
    ///
    /// @return empty at the end of the archive
    /// @throws IOException also if the archive is malformed or truncated
    public Optional<TarEntry> next() throws IOException {
        archive.headers = 0;
        TarArchiveEntry entry = archive.getNextEntry();
        contentOffset = archive.getBytesRead();
        return Optional.ofNullable(entry).map(TarInput::convert);
    }

    /// Where the content of the current entry begins in the archive.
    public long contentOffset() {
        return contentOffset;
    }

    private static TarEntry convert(TarArchiveEntry entry) {
        String name = entry.getName();
        return new TarEntry(
                name.endsWith("/") ? name.substring(0, name.length() - 1) : name,
                type(entry),
                entry.getMode() & 07777,
                entry.getRealSize(),
                entry.getLastModifiedTime().toInstant().truncatedTo(ChronoUnit.SECONDS),
                entry.getLinkName(),
                (int) entry.getLongUserId(),
                (int) entry.getLongGroupId());
    }

    private static TarEntry.Type type(TarArchiveEntry entry) {
        if (entry.isDirectory()) {
            return TarEntry.Type.DIRECTORY;
        }
        return switch (entry.getLinkFlag()) {
            case TarConstants.LF_NORMAL, TarConstants.LF_OLDNORM ->
                    entry.isSparse() ? TarEntry.Type.OTHER : TarEntry.Type.FILE;
            case TarConstants.LF_SYMLINK -> TarEntry.Type.SYMBOLIC_LINK;
            default -> TarEntry.Type.OTHER;
        };
    }

    @Override
    public int read() throws IOException {
        return archive.getCurrentEntry() == null ? -1 : archive.read();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return archive.getCurrentEntry() == null ? -1 : archive.read(bytes, offset, length);
    }

    /// The library takes a stream that ends between two entries for a whole archive, ignores checksums, and keeps extended headers of any
    /// size and number in memory.
    private static final class StrictArchive extends TarArchiveInputStream {
        private static final int MAX_EXTENSION_BYTES = 64 << 10;
        private static final int MAX_HEADERS = 200;

        /// Those that were read for the next entry.
        private int headers;

        private boolean ended;

        StrictArchive(InputStream in) {
            super(in, TarOutput.BLOCK, "UTF-8");
        }

        @Override
        protected byte @Nullable [] readRecord() throws IOException {
            byte[] record = super.readRecord();
            if (ended || (record != null && isEOFRecord(record))) {
                ended = true;
                return record;
            }
            // The map of a GNU sparse file continues in records without a checksum.
            TarArchiveEntry current = getCurrentEntry();
            boolean sparse = current != null && current.isOldGNUSparse();
            if (record == null || !(sparse || (++headers <= MAX_HEADERS && hasChecksum(record)))) {
                throw malformed();
            }
            return record;
        }

        private static boolean hasChecksum(byte[] header) {
            try {
                return TarUtils.verifyCheckSum(header);
            } catch (IllegalArgumentException _) {
                return false;
            }
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            TarArchiveEntry entry = getCurrentEntry();
            if (entry.getSize() > MAX_EXTENSION_BYTES
                    && (entry.isPaxHeader()
                            || entry.isGlobalPaxHeader()
                            || entry.isGNULongNameEntry()
                            || entry.isGNULongLinkEntry())) {
                throw malformed();
            }
            return super.read(bytes, offset, length);
        }

        private static IOException malformed() {
            return new IOException("it is not a complete tar archive");
        }
    }
}
