package belt.model.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DockerfileTest {
    private static List<String> features(String text) {
        return Dockerfile.parse(text).buildKitFeatures().stream()
                .map(each -> each.line() + " " + each.text())
                .toList();
    }

    @Test
    void listsEverythingThatNeedsBuildKitWithItsLine() {
        String text =
                """
                # syntax=example.test/frontend
                FROM --platform=$BUILDPLATFORM base
                run \\
                  # a comment

                  --mount=type=cache,target=/a --mount=type=secret,id=b make
                RUN cat <<-'ONE' && cat << TWO
                COPY --link inside the document
                \tONE
                TWO
                COPY --chown=1 --chmod=755 --link a b
                ADD https://example.test/a.git#main /a
                ONBUILD COPY <<END /file
                END
                """;
        assertThat(features(text))
                .containsExactly(
                        "1 the frontend example.test/frontend",
                        "2 the automatic argument BUILDPLATFORM",
                        "3 RUN --mount",
                        "7 RUN with a here-document",
                        "11 COPY --chmod",
                        "11 COPY --link",
                        "12 ADD of a Git repository",
                        "13 COPY with a here-document");
        assertThat(features(text.replace("\n", "\r\n"))).isEqualTo(features(text));
        assertThat(features("# escape=`\nFROM a\nRUN `\n --network=none a `"))
                .containsExactly("3 RUN --network");
    }

    @Test
    void acceptsWhatTheClassicBuilderBuildsCorrectly() {
        assertThat(
                        features(
                                """
                                # syntax=docker/dockerfile:1
                                ARG TARGETARCH
                                FROM --platform=linux/amd64 base:$TARGETARCH
                                RUN echo "<<EOF" '<<EOF' $((1 << 2)) --mount; cat <<<EOF
                                RUN ["sh", "-c", "cat <<EOF"]
                                COPY --from=other --chown=1 a b
                                EOF
                                """
                                        + "RUN echo "
                                        + "x".repeat(200_000)))
                .isEmpty();
    }

    @Test
    void givesPlatformArgumentsTheValuesOfBuildKit() {
        var file = Dockerfile.parse("FROM a\nARG TARGETARCH BUILDPLATFORM\nARG TARGETOS=other");
        assertThat(file.platformArguments("armv7l"))
                .isEqualTo(Map.of("TARGETARCH", "arm", "BUILDPLATFORM", "linux/arm/v7"));
    }

    @Test
    void findsAndReplacesImagesButNotStages() {
        var file =
                Dockerfile.parse(
                        """
                        ARG TAG="3" BASE=alpine
                        ARG TOOL=tool:${TAG}
                        from \\
                          $BASE as First
                        FROM $TOOL AS unused
                        FROM ${LAST:-hello}
                        COPY --chown=1 --from=files:2 /a /b
                        COPY --from=first /a /b
                        RUN --mount=type=bind,from=assets --mount=from=0 true
                        """);
        Map<String, String> args = Map.of("BASE", "first");
        assertThat(file.images(args))
                .containsExactly("first", "tool:3", "hello", "files:2", "assets");
        assertThat(file.images(args, ""))
                .containsExactlyInAnyOrder("first", "hello", "files:2", "assets");
        assertThat(file.images(args, "unused")).containsExactly("tool:3");
        assertThat(file.withImages(args, Map.of("first", "x", "files:2", "y")))
                .contains("FROM x as First\n\n", "COPY --chown=1 --from=y /a /b", "--from=first")
                .hasLineCount(9);
    }

    @Test
    void dropsOnlyDockersFrontend() {
        assertThat(
                        Dockerfile.parse(
                                        "# syntax=docker.io/docker/dockerfile:1.7\n# escape=`\nFROM a")
                                .withoutOfficialFrontend())
                .contains("# escape=`\n\nFROM a");
        assertThat(
                        Dockerfile.parse("# syntax=other/dockerfile:1\nFROM a")
                                .withoutOfficialFrontend())
                .isEmpty();
    }
}
