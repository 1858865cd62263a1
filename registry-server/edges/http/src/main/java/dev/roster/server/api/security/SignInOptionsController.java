package dev.roster.server.api.security;

import dev.roster.api.security.SignInOptions;
import dev.roster.server.web.OpenToAll;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Publishes what {@code roster login} needs for single sign-on. */
@RestController
final class SignInOptionsController {
    private final SignInOptions options;

    SignInOptionsController(SignInOptions options) {
        this.options = options;
    }

    @GetMapping("/api/v1/sign-in-options")
    @OpenToAll(because = "it is needed to obtain credentials, and a public client has no confidential settings")
    SignInOptions get() {
        return options;
    }
}
