package belt.provider.aws.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The IAM policy that the manual prints. It is all that the fake's user may do.
final class IamPolicy {
    private static final String PAGE = "docs/reference/provider-aws.md";

    /// The allowed actions, such as `ec2:RunInstances`.
    static final Set<String> ACTIONS = read();

    private IamPolicy() {}

    /// The actions that IAM checks for a request. Tags and instance profiles are authorized separately from the call itself.
    static List<String> requiredBy(Ec2Query query) {
        var actions = new ArrayList<>(List.of("ec2:" + query.action()));
        if (!query.items("TagSpecification").isEmpty()) {
            actions.add("ec2:CreateTags");
        }
        if (query.find("IamInstanceProfile.Name")
                .or(() -> query.find("IamInstanceProfile.Arn"))
                .isPresent()) {
            actions.add("iam:PassRole");
        }
        return actions;
    }

    private static Set<String> read() {
        try {
            String page = Files.readString(page());
            int start = page.indexOf("\"Action\": [");
            return Pattern.compile("\"(\\w+:\\w+)\"")
                    .matcher(page.substring(start, page.indexOf(']', start)))
                    .results()
                    .map(match -> match.group(1))
                    .collect(Collectors.toUnmodifiableSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The fake also runs outside the source tree, so the search starts at its resources.
    private static Path page() {
        String resource =
                Objects.requireNonNull(IamPolicy.class.getResource("calls.txt")).toString();
        return Stream.of(
                        Path.of(URI.create(resource.replaceFirst("^jar:", ""))),
                        Path.of("").toAbsolutePath())
                .flatMap(start -> Stream.iterate(start, Objects::nonNull, Path::getParent))
                .map(folder -> folder.resolve(PAGE))
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException(PAGE + " was not found above " + resource));
    }
}
