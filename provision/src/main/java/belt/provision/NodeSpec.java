package belt.provision;

import belt.core.Secret;
import belt.provision.facts.HostFacts;
import belt.provision.image.NodeImage;
import belt.provision.step.NodeBundle;
import belt.provision.system.NodePaths;
import belt.provision.system.SystemRelease;
import java.util.List;
import java.util.Optional;

/// The desired state of a node's machine.
///
/// @param name the node's name; the machine's host name afterwards
/// @param network where the operator and the other nodes reach it
/// @param labels engine labels, `key=value`
/// @param software the software to install
/// @param kernel the kernel profile
/// @param tls the server side of the Docker API over TLS
public record NodeSpec(
        String name,
        WantedNetwork network,
        List<String> labels,
        Software software,
        SysctlProfile kernel,
        TlsSource tls) {
    public NodeSpec {
        labels = List.copyOf(labels);
    }

    /// For a machine with one address for everything.
    public NodeSpec(
            String name,
            String address,
            List<String> labels,
            Software software,
            SysctlProfile kernel,
            TlsSource tls) {
        this(name, WantedNetwork.at(address), labels, software, kernel, tls);
    }

    /// @param system the system whose packages it uses; empty for what the machine says of itself
    /// @param engine whether it gets a container engine, and from which packages
    /// @param bundles the source of its node bundle
    /// @param supervision the supervisor of its daemons
    /// @param images images that its engine must have
    /// @param restart whether beltd starts anew even if nothing of it changes
    public record Software(
            Optional<SystemRelease> system,
            EngineSpec engine,
            BundleSource bundles,
            Supervision supervision,
            List<NodeImage> images,
            boolean restart) {
        public Software {
            images = List.copyOf(images);
        }

        /// For a machine that says itself what it is.
        public Software(
                EngineSpec engine,
                BundleSource bundles,
                Supervision supervision,
                List<NodeImage> images) {
            this(Optional.empty(), engine, bundles, supervision, images, false);
        }
    }

    /// The container engine of a node.
    public sealed interface EngineSpec {
        /// The operator's wishes.
        default EngineOptions options() {
            return EngineOptions.NONE;
        }

        /// None: tasks with `runtime: exec` only. An existing engine is left unchanged and not used.
        record None() implements EngineSpec {}

        /// The distribution's own package, unless an engine exists already.
        record FromDistribution(EngineOptions options) implements EngineSpec {
            public FromDistribution() {
                this(EngineOptions.NONE);
            }
        }

        /// These packages, from repositories that the machine has configured, unless an engine exists already.
        record FromPackages(List<String> packages) implements EngineSpec {
            public FromPackages {
                packages = List.copyOf(packages);
            }
        }
    }

    /// Finds the node bundle for an architecture.
    @FunctionalInterface
    public interface BundleSource {
        /// @param arch as `uname -m` reports it
        Optional<NodeBundle> find(String arch);

        /// Whether the machine must get beltd: then one without a matching bundle is refused.
        default boolean promised() {
            return true;
        }

        /// Whether a machine keeps the version that it has, as long as its configuration stays the same.
        default boolean keepsInstalled() {
            return false;
        }

        /// Whether a machine keeps a version that is above that of its bundle.
        default boolean keepsNewer() {
            return keepsInstalled();
        }

        /// The same bundles, for work that is no upgrade.
        default BundleSource keepingInstalled() {
            return new BundleSource() {
                @Override
                public Optional<NodeBundle> find(String arch) {
                    return BundleSource.this.find(arch);
                }

                @Override
                public boolean keepsInstalled() {
                    return true;
                }
            };
        }

        /// beltd is not installed, for machines that only get an engine.
        static BundleSource none() {
            return new BundleSource() {
                @Override
                public Optional<NodeBundle> find(String arch) {
                    return Optional.empty();
                }

                @Override
                public boolean promised() {
                    return false;
                }
            };
        }

        /// One bundle, for machines of its architecture.
        static BundleSource of(NodeBundle bundle) {
            return arch -> Optional.of(bundle).filter(b -> b.arch().equals(arch));
        }
    }

    /// The supervisor of a node's daemons.
    public enum Supervision {
        /// systemd if it is PID 1, else belt's own supervisor.
        AUTO,
        SYSTEMD,
        SUPERVISOR
    }

    /// Decides from the facts whether a node needs a new certificate.
    @FunctionalInterface
    public interface TlsSource {
        /// The certificates to install; empty to keep the existing ones, which the facts hold under {@link
        /// NodePaths#TLS_SERVER} and {@link NodePaths#TLS_CA}.
        Optional<TlsMaterial> material(HostFacts facts);

        /// The Docker API over TLS stays off, or unchanged.
        static TlsSource none() {
            return _ -> Optional.empty();
        }
    }

    /// @param caPem the operator CA, whose clients are authorized
    /// @param serverPem the node's certificate, with its chain
    /// @param serverKeyPem its private key
    /// @param revoked the serial numbers of revoked operator certificates, one per line
    public record TlsMaterial(
            String caPem, String serverPem, Secret serverKeyPem, String revoked) {}
}
