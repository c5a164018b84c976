package belt.provider.local;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The images that machines can have on a host, and where their files come from.
record LocalImages(HostSystem host) {
    private static final String BUSYBOX = "busybox-static";

    /// The default is first.
    List<String> names() {
        return Stream.concat(
                        host.usesDpkg() ? Stream.of(host.name()) : Stream.empty(),
                        Stream.of(DebianImage.values()).map(DebianImage::id))
                .distinct()
                .toList();
    }

    /// Whether all of an image's packages come from Debian's archive instead of this host.
    boolean isDownloaded(String image) {
        return !host.usesDpkg()
                || (image.equals(DebianImage.DEBIAN_13.id()) && !image.equals(host.name()));
    }

    /// Those of the packages that machines get only if they are first installed on this host.
    List<String> toInstall(List<String> packages) {
        if (packages.isEmpty() || !host.usesDpkg()) {
            return List.of();
        }
        DebianPackages installed = host.packages();
        return packages.stream()
                .filter(name -> !installed.has(name))
                .filter(name -> !(name.equals(BUSYBOX) && hasOtherBusybox(installed)))
                .toList();
    }

    BaseSource source(String image) {
        List<String> distribution = HostEngine.DISTRIBUTION.packages();
        if (isDownloaded(image)) {
            DebianImage debian = DebianImage.DEBIAN_13;
            return new BaseSource(debian.cache(), distribution, List.of(), Optional.of(debian));
        }
        DebianPackages installed = host.packages();
        boolean installsEngine = !HostEngine.toInstall(host, installed).isEmpty();
        Optional<HostEngine> engine =
                installsEngine
                        ? Optional.of(HostEngine.DISTRIBUTION)
                        : HostEngine.find(host, installed, List.of("dockerd", "docker"));
        Optional<DebianImage> newer = Optional.empty();
        if (image.equals(DebianImage.CURRENT_ENGINE.id())) {
            Optional<HostEngine> builder =
                    HostEngine.find(host, installed, List.of("dockerd", "docker", "docker-buildx"));
            // Ubuntu, Docker and Moby keep their engine packages current; Debian does not.
            if (host.isUbuntu()
                    || builder.filter(found -> found != HostEngine.DISTRIBUTION).isPresent()) {
                engine = installsEngine ? engine : builder;
            } else {
                engine = engine.filter(HostEngine.DISTRIBUTION::equals);
                newer = Optional.of(DebianImage.CURRENT_ENGINE);
            }
        }
        var unpacked = new ArrayList<PrivatePackages>();
        if (engine.isEmpty()) {
            unpacked.add(new PrivatePackages(host, distribution, true));
        }
        if (hasOtherBusybox(installed)) {
            // Only the hello image needs it, and provisioning reports if that cannot be built.
            unpacked.add(new PrivatePackages(host, List.of(BUSYBOX), false));
        }
        boolean setUp = BasePackages.REQUIRED.stream().allMatch(installed::has) && !installsEngine;
        if (setUp && !installed.has(BasePackages.UPLINK)) {
            // Preflight adds it only to an installation of other packages.
            unpacked.add(new PrivatePackages(host, List.of(BasePackages.UPLINK), false));
        }
        return new BaseSource(
                host.root(), engine.map(HostEngine::packages).orElse(List.of()), unpacked, newer);
    }

    /// Most Debian installations have the package `busybox`, which `busybox-static` would remove.
    private boolean hasOtherBusybox(DebianPackages installed) {
        return !installed.has(BUSYBOX) && (installed.has("busybox") || host.hasProgram("busybox"));
    }
}
