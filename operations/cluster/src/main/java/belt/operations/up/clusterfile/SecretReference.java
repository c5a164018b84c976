package belt.operations.up.clusterfile;

import belt.core.yaml.YamlNode;
import java.util.regex.Pattern;

/// A `${NAME}` that is the whole value of a credential under `dns` or `alerts`. It is looked up while planning, because the cluster keeps its
/// stored credential if the variable is not set.
final class SecretReference {
    private static final Pattern PATH =
            Pattern.compile(
                    "\\.dns\\.(secret|token)|\\.alerts\\.(heartbeat|webhooks\\.[^.]+\\.url)");
    private static final Pattern VALUE = Pattern.compile("\\$\\{\\w+}");

    private SecretReference() {}

    static boolean is(String path, YamlNode.Scalar scalar) {
        return VALUE.matcher(scalar.text()).matches() && PATH.matcher(path).matches();
    }
}
