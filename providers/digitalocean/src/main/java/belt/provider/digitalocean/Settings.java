package belt.provider.digitalocean;

import belt.provider.ProviderOption;
import belt.provider.ProviderOptions;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The parsed options: docker-machine's flags of the driver digitalocean with its environment variables, doctl's
/// `DIGITALOCEAN_API_URL`, and a network.
///
/// @param api the API's endpoint, scheme and host only
/// @param authorities a file with the certificate authorities to trust there; empty for the JDK's
/// @param region the default region
/// @param size the default size
/// @param image the default image
/// @param sshUser the account to log in to
/// @param sshPort its port
/// @param keyFingerprint a key of the account to use instead of the cluster's; empty for the cluster's
/// @param keyPath the private key that belongs to it; null for the cluster's or the agent's
/// @param network a VPC's id or name; empty for the region's default
/// @param ipv6 whether machines get an IPv6 address
/// @param backups whether machines are backed up, for more money
/// @param monitoring whether the vendor's agent for graphs is installed
/// @param adminCidrs address ranges that may reach SSH and the API of a new cluster
/// @param userData the default cloud-init document
/// @param tags more tags
record Settings(
        URI api,
        String authorities,
        String region,
        String size,
        String image,
        String sshUser,
        int sshPort,
        String keyFingerprint,
        @Nullable String keyPath,
        String network,
        boolean ipv6,
        boolean backups,
        boolean monitoring,
        List<String> adminCidrs,
        String userData,
        List<String> tags) {
    static final URI VENDOR = URI.create("https://api.digitalocean.com");
    static final String TOKEN = "access-token";
    static final String DEFAULT_SIZE = "s-1vcpu-1gb";
    static final String DEFAULT_IMAGE = "debian-13-x64";
    static final String FORMER_DEFAULT_IMAGE = "ubuntu-24-04-x64";
    private static final String TAG = "[a-zA-Z0-9_:-]{1,255}";

    static final List<ProviderOption> OPTIONS =
            List.of(
                    ProviderOption.secret(TOKEN, "API token, with write scope")
                            .flag("digitalocean-access-token")
                            .env("DIGITALOCEAN_ACCESS_TOKEN", "DIGITALOCEAN_TOKEN"),
                    ProviderOption.of("api-url", "API endpoint, for compatible clouds")
                            .env("DIGITALOCEAN_API_URL")
                            .usually(VENDOR.toString()),
                    ProviderOptions.CA_BUNDLE,
                    option("region", "region").usually("nyc3"),
                    option("size", "default droplet size").usually(DEFAULT_SIZE),
                    option(
                            "image",
                            "image slug or ID, or the name of a custom image; a new cluster uses "
                                    + DEFAULT_IMAGE),
                    option("ssh-user", "SSH user").usually("root"),
                    option("ssh-port", "SSH port").usually("22"),
                    option("ssh-key-fingerprint", "existing SSH key to use; belt never removes it"),
                    option("ssh-key-path", "path to the private key of the existing SSH key"),
                    option("vpc", "VPC ID or name; if empty, the region's default"),
                    option("ipv6", "enable IPv6"),
                    option("private-networking", "ignored; every machine is in a VPC"),
                    option("backups", "enable DigitalOcean backups, which cost extra"),
                    option("monitoring", "install DigitalOcean's monitoring agent"),
                    ProviderOptions.ADMIN_CIDR,
                    option(ProviderOptions.USER_DATA, "path to a cloud-init file"),
                    option("tags", "additional tags: one,two"));

    private static ProviderOption option(String key, String meaning) {
        return ProviderOption.of(key, meaning)
                .flag("digitalocean-" + key)
                .env("DIGITALOCEAN_" + key.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    static Settings read(ProviderOptions options) {
        options.has("private-networking");
        return new Settings(
                options.url("api-url", VENDOR),
                options.get("ca-bundle", ""),
                options.get("region", ""),
                options.get("size", ""),
                options.get("image", ""),
                options.get("ssh-user", "root"),
                options.number("ssh-port", 22, 1, 65535),
                options.get("ssh-key-fingerprint", ""),
                options.find("ssh-key-path").orElse(null),
                options.get("vpc", ""),
                options.has("ipv6"),
                options.has("backups"),
                options.has("monitoring"),
                options.words("admin-cidr"),
                options.userData().orElse(""),
                tags(options));
    }

    private static List<String> tags(ProviderOptions options) {
        List<String> tags = options.words("tags");
        for (String tag : tags) {
            if (!tag.matches(TAG) || Tags.isOurs(tag)) {
                throw options.bad(
                        "tags",
                        "tag "
                                + tag
                                + " is invalid: use letters, digits, :, - and _, and no tag that belt reserves");
            }
        }
        return tags;
    }
}
