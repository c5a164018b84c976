package belt.provider.local;

import static org.assertj.core.api.Assertions.assertThat;

import belt.linux.CgroupLayout;
import belt.linux.MountTable;
import belt.net.Cidr;
import belt.provider.ProviderContext;
import belt.provider.ProviderOptions;
import belt.provider.Surroundings;
import belt.provider.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class OutboundTest {
    @TempDir Path root;

    @Test
    void isOffByDefaultOnAHostWithoutATunDevice() throws IOException {
        var around = new Surroundings(InstantSource.system(), Waiting.real(), Map.of(), root);
        var options =
                ProviderOptions.read(
                        new LocalType(host()), ProviderContext.of("demo", root, around));
        var outbound = new Outbound(host(), options, Map.of());
        assertThat(outbound.notes(BaseSource.of(root)))
                .singleElement()
                .asString()
                .contains("/dev/net/tun");

        new FakeSystem(root).append("/dev/net/tun", "");
        assertThat(outbound.notes(BaseSource.of(root))).isEmpty();
    }

    @Test
    void downloadedPackagesStandInForABaseWithoutSlirp() throws IOException, InterruptedException {
        new FakeSystem(root).program("/usr/sbin/nft");
        var packages = new PrivatePackages(new HostSystem(root), List.of("slirp4netns"), false);
        var cache = new FakeSystem(packages.cache());
        cache.program("/packages/slirp4netns/usr/bin/slirp4netns");
        cache.program("/packages/libc6/lib/libc.so.6");
        Uplink uplink = host().uplink(new Fabric("abcdef", Cidr.parse("10.77.0.0/16"), false));

        assertThat(Uplink.isInstalled(root, uplink.unpack(packages))).isTrue();
        assertThat(uplink.unpack(packages).resolve("usr/lib/libc.so.6")).exists();
    }

    private LocalHost host() {
        return new LocalHost(
                new HostFolder(root.resolve("host")),
                root,
                () -> CgroupLayout.detect(MountTable.own()));
    }
}
