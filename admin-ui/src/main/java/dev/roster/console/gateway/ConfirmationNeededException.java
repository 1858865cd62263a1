package dev.roster.console.gateway;

import dev.roster.api.Problem;
import dev.roster.client.ApiCall;
import java.util.List;
import java.util.function.Function;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** A form would delete something in use. It is no {@link GatewayException}, so that it passes the form's own handling. */
public final class ConfirmationNeededException extends RuntimeException {
    /** The field of a form that names a confirmed deletion. */
    static final String FIELD = "confirmDeletion";
    private static final long serialVersionUID = 1;

    private final transient Problem problem;

    private ConfirmationNeededException(RefusedException refusal) {
        super(refusal.getMessage(), refusal);
        this.problem = refusal.problem();
    }

    /** Returns the problem, with a violation for each name. */
    public Problem problem() {
        return problem;
    }

    /** Sends a call. If its deletions wait and the current form confirms them, sends it again with their names. */
    static <T> T unlessConfirmed(ApiCall call, Function<ApiCall, T> send) {
        try {
            return send.apply(call);
        } catch (RefusedException e) {
            if (!e.is("confirmation-required")) {
                throw e;
            }
            ApiCall confirmed = call;
            for (Problem.Violation waiting : e.problem().violations()) {
                if (!confirmedByForm().contains(String.valueOf(waiting.value()))) {
                    throw new ConfirmationNeededException(e);
                }
                confirmed = confirmed.query("confirm", waiting.value());
            }
            return send.apply(confirmed);
        }
    }

    private static List<String> confirmedByForm() {
        return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current
                ? List.of(current.getRequest().getParameterMap().getOrDefault(FIELD, new String[0]))
                : List.of();
    }
}
