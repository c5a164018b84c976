package belt.agent.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.RandomId;
import belt.core.Sha256;
import belt.model.image.BuildStream;
import belt.model.image.BuildStream.Item;
import belt.model.image.ContextEntry;
import belt.model.image.ContextEntry.Kind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContextReceiverTest {
    private static final Instant TIME = Instant.ofEpochSecond(1_000_000);

    @TempDir private Path builds;
    @TempDir private Path cached;
    @TempDir private Path outside;
    private final Map<String, String> contents = new HashMap<>();

    private Item file(String path, String text, int mode, boolean attached) {
        contents.putIfAbsent(Sha256.ofText(text), text);
        return new Item(
                new ContextEntry(Kind.FILE, path, mode, TIME, text.length(), Sha256.ofText(text)),
                attached);
    }

    private Item file(String path, String text) {
        return file(path, text, 0644, true);
    }

    private static Item entry(Kind kind, String path, String target) {
        return new Item(new ContextEntry(kind, path, 0750, TIME, 0, target), false);
    }

    private Path receive(Item... items) throws IOException {
        var out = new ByteArrayOutputStream();
        for (Item item : items) {
            BuildStream.write(out, item);
            if (item.attached()) {
                out.write(
                        contents.getOrDefault(item.entry().content(), "")
                                .getBytes(StandardCharsets.UTF_8));
            }
        }
        BuildStream.endContext(out);
        Path root = builds.resolve(RandomId.next());
        new ContextReceiver(new ContextCache(cached), root)
                .receive(new ByteArrayInputStream(out.toByteArray()));
        return root;
    }

    @Test
    void concurrentBuildsShareContentButNotAttributes() throws IOException {
        new BuildDirectory(receive(file("a", "one"))).close();
        Path first = receive(entry(Kind.DIRECTORY, "d", ""), file("d/renamed", "one", 0600, false));
        Path second = receive(file("b", "one", 0755, false));
        new ContextCache(cached).trim(0);

        assertThat(cached).isEmptyDirectory();
        assertThat(first.resolve("d/renamed")).hasContent("one");
        assertThat(Files.getAttribute(first.resolve("d/renamed"), "unix:mode")).isEqualTo(0100600);
        assertThat(Files.getLastModifiedTime(first.resolve("d")).toInstant()).isEqualTo(TIME);
        assertThat(second.resolve("b")).hasContent("one").isExecutable();
        assertThatThrownBy(() -> receive(file("b", "one", 0755, false)))
                .hasFieldOrPropertyWithValue("code", NodeImageProblem.CACHE_MISS);
    }

    @Test
    void aContextLargerThanTheCacheIsKeptInPart() throws IOException {
        receive(file("a", "1"), file("b", "2"), file("c", "3"));
        new ContextCache(cached).trim(2 * 4096);
        assertThat(cached.toFile().list()).hasSize(2);
    }

    @Test
    void noEntryLeavesTheContext() throws IOException {
        Path victim = Files.writeString(outside.resolve("victim"), "");
        Item link = entry(Kind.LINK, "link", outside.toString());
        for (List<Item> items :
                List.of(
                        List.of(file("../x", "x")),
                        List.of(file(outside + "/x", "x")),
                        List.of(file("", "x")),
                        List.of(link, file("link/x", "x")),
                        List.of(link, entry(Kind.DIRECTORY, "link", "")),
                        List.of(entry(Kind.LINK, "a", victim.toString()), file("a", "x")),
                        List.of(entry(Kind.FILE, "a", victim.toString())))) {
            assertThatThrownBy(() -> receive(items.toArray(Item[]::new)))
                    .as("%s", items)
                    .hasFieldOrPropertyWithValue("code", NodeImageProblem.BAD_CONTEXT);
        }
        new BuildDirectory(receive(link)).close();
        assertThat(outside.toFile().list()).containsExactly("victim");
        assertThat(victim).isEmptyFile();
    }

    @Test
    void wrongContentIsNotCached() {
        contents.put(Sha256.ofText("one"), "two");
        assertThatThrownBy(() -> receive(file("a", "one")))
                .hasMessageContaining("'a' does not match its digest");
        assertThat(cached).isEmptyDirectory();
    }
}
