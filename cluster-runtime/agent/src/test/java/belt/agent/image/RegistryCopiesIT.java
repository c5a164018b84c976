package belt.agent.image;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.testing.PrivateEngine;
import belt.core.testkit.Needs;
import belt.linux.Command;
import belt.model.image.RegistryImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Copies an image out of a real engine that has pulled it, and back in.
class RegistryCopiesIT {
    private static final String PUBLISH =
            """
            set -e; cd "$1"; export DOCKER_HOST="unix://$1/docker.sock"
            echo '{version: 0.1, storage: {inmemory: {}}, http: {addr: "127.0.0.1:5000"}}' >registry.yml
            docker-registry serve registry.yml >registry.log 2>&1 &
            trap 'kill $!' EXIT
            url=http://127.0.0.1:5000/v2 name=127.0.0.1:5000/app
            curl -sf --noproxy '*' --retry 60 --retry-delay 1 --retry-connrefused $url/ >&2
            docker tag busybox:local $name; docker push $name >&2; docker rmi $name busybox:local >&2
            type=$(curl -sf --noproxy '*' -o manifest -w '%{content_type}' $url/app/manifests/latest \\
              -H 'Accept: application/vnd.docker.distribution.manifest.v2+json, application/vnd.oci.image.manifest.v1+json')
            digest() { echo "sha256:$(sha256sum "$1" | cut -c1-64)"; }
            index=application/vnd.oci.image.index.v1+json
            cat >index <<END
            {"schemaVersion": 2, "mediaType": "$index", "manifests": [{"mediaType": "$type", "digest": "$(digest manifest)",
              "size": $(wc -c <manifest), "platform": {"os": "linux", "architecture": "$(docker version -f '{{.Server.Arch}}')"}}]}
            END
            curl -sf --noproxy '*' -T index -H "Content-Type: $index" $url/app/manifests/1
            docker pull "$name:1@$(digest index)" >&2
            echo "$name:1@$(digest index)"
            """;

    @Test
    void aStoredCopyRunsWithoutTheRegistry(@TempDir Path folder) throws Exception {
        Needs.program("docker-registry", "docker-registry");
        Needs.program("curl", "curl");
        PrivateEngine docker = PrivateEngine.start(folder);
        try {
            String pid = Files.readString(folder.resolve("pid")).strip();
            String reference =
                    Command.of(
                                    "nsenter",
                                    "-n",
                                    "-t",
                                    pid,
                                    "sh",
                                    "-c",
                                    PUBLISH,
                                    "publish",
                                    folder.toString())
                            .within(Duration.ofMinutes(3))
                            .output()
                            .strip();
            RegistryImage image = RegistryImage.find(reference).orElseThrow();
            RegistryCopies.Pull pull = () -> docker.engine.pull(reference, null);

            open(docker, folder).keep(image, pull);
            docker.docker("image", "prune", "-af");
            assertThat(docker.engine.images().list()).isEmpty();

            open(docker, folder).provide(image, pull);
            assertThat(
                            docker.docker(
                                    "run",
                                    "--rm",
                                    "--pull=never",
                                    "--network=none",
                                    image.copyName(),
                                    "echo",
                                    "runs"))
                    .startsWith("runs");
        } finally {
            docker.stop();
        }
    }

    /// Reads the store from disk, on a node without a leader.
    private static RegistryCopies open(PrivateEngine docker, Path folder) {
        Path images = folder.resolve("images");
        var store = new ImageStore(images, InstantSource.system(), () -> {});
        ImageFetcher.Dialer nobody =
                _ -> {
                    throw new IllegalStateException("there are no other nodes");
                };
        return new RegistryCopies(
                docker.engine,
                store,
                new ImageFetcher(store, new LeaderQuestions(_ -> false), nobody, () -> {}),
                images);
    }
}
