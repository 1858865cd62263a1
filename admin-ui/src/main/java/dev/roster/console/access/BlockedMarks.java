package dev.roster.console.access;

import dev.roster.api.security.BlockedNames;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Gateway;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.session.ConsoleUser;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.thymeleaf.context.ILazyContextVariable;

/** Gives every page the names for the fragment {@code console/access/parts :: blocked}. */
@ControllerAdvice("dev.roster.console")
class BlockedMarks {
    private final Gateway gateway;

    BlockedMarks(Gateway gateway) {
        this.gateway = gateway;
    }

    /** The server is asked only if the page shows a user. */
    @ModelAttribute(name = "blockedNames", binding = false)
    ILazyContextVariable<List<String>> names(@AuthenticationPrincipal @Nullable ConsoleUser user) {
        return SingletonSupplier.of(() -> user == null ? List.<String>of() : read(user))::obtain;
    }

    private List<String> read(ConsoleUser user) {
        try {
            return gateway.api(user.token()).ask(ApiCall.get("/blocked-names"), BlockedNames.class).names();
        } catch (GatewayException e) {
            // Half of the page may have been sent, so it is too late for a problem page.
            return List.of();
        }
    }
}
