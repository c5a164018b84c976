package belt.model.health;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Whether a service is healthy, progressing or failing, as decided by {@link ServiceFacts#verdict}.
///
/// @param findings the main cause first; only a failing service can have more than one
public record ServiceVerdict(List<Finding> findings) {
    public static final ServiceVerdict HEALTHY = new ServiceVerdict(List.of());

    /// @param detail the error that the cluster reported; may be empty
    /// @param failures the failures behind the cause, if any; not sent through the API
    public record Finding(ServiceCause cause, String detail, @Nullable SlotFailures failures) {
        public Finding(ServiceCause cause, String detail) {
            this(cause, detail, null);
        }

        public boolean hasFailures(Predicate<SlotFailures> matching) {
            return failures != null && matching.test(failures);
        }

        /// @param subject how to refer to the service, such as `it` or `service web`
        public String text(String subject) {
            String phrase = cause.phrase(subject);
            return phrase + (phrase.isEmpty() || detail.isEmpty() ? "" : ": ") + detail;
        }
    }

    public ServiceVerdict {
        findings = List.copyOf(findings);
    }

    public ServiceCause cause() {
        return findings.isEmpty() ? ServiceCause.NONE : findings.getFirst().cause();
    }

    public ServiceCause.State state() {
        return cause().state();
    }

    public boolean isFailing() {
        return state() == ServiceCause.State.FAILING;
    }

    public Optional<Finding> find(Predicate<ServiceCause> cause) {
        return findings.stream().filter(each -> cause.test(each.cause())).findFirst();
    }

    public String text() {
        return findings.stream().map(each -> each.text("it")).collect(Collectors.joining("; "));
    }
}
