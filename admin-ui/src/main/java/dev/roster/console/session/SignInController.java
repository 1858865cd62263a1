package dev.roster.console.session;

import dev.roster.console.gateway.Gateway;
import dev.roster.console.gateway.GatewayException;
import dev.roster.console.provider.ProviderProperties;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.security.authentication.AuthenticationServiceException;
import org.springframework.security.authentication.LockedException;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.security.web.WebAttributes;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.bind.annotation.RequestParam;

/** The sign-in page. The form itself is answered by Spring Security; only a failure comes back here. */
@Controller
class SignInController {
    static final String PAGE = "/console/sign-in";
    static final String FAILED = "/console/sign-in/failed";
    static final String UNDECIDED = "/console/sign-in/undecided";
    static final String VIEW = "console/session/sign-in";

    private final Gateway gateway;
    private final boolean provider;

    SignInController(Gateway gateway, ProviderProperties provider) {
        this.gateway = gateway;
        this.provider = provider.issuer() != null;
    }

    /** Whether there is another way to sign in than name and password. */
    @ModelAttribute("provider")
    boolean provider() {
        return provider;
    }

    @GetMapping(PAGE)
    String page(@AuthenticationPrincipal @Nullable ConsoleUser user,
            @RequestParam(required = false) @Nullable String to,
            Model model) {
        if (user != null) {
            return "redirect:" + Destination.checked(to);
        }
        model.addAttribute("to", Destination.checked(to));
        model.addAttribute("open", isOpen());
        return VIEW;
    }

    /** Asks to sign in if that is what the form lacks, and then shows it again. */
    @PostMapping(UnsentForm.PAGE)
    String unsent(@AuthenticationPrincipal @Nullable ConsoleUser user, HttpServletRequest request,
            HttpServletResponse response, Model model) {
        UnsentForm form = UnsentForm.of(request).orElse(null);
        if (form == null) {
            return "redirect:" + Destination.START;
        }
        model.addAttribute("unsent", form);
        if (user == null) {
            response.setStatus(HttpStatus.UNAUTHORIZED.value());
            model.addAttribute("open", isOpen());
            return VIEW;
        }
        model.addAttribute("resumed", true);
        return form.editor() == null ? "console/session/unsent" : "forward:" + form.editor();
    }

    /** Shows why the session could not be looked up, as for any other call that fails. */
    @RequestMapping(path = UNDECIDED, method = {RequestMethod.GET, RequestMethod.POST})
    void undecided(@RequestAttribute(SessionCookies.UNDECIDED) RuntimeException failure) {
        throw failure;
    }

    @PostMapping(FAILED)
    String failed(@RequestAttribute(WebAttributes.AUTHENTICATION_EXCEPTION) AuthenticationException failure,
            @RequestParam(required = false) @Nullable String to,
            @RequestParam(name = "username", defaultValue = "") String name, HttpServletRequest request,
            HttpServletResponse response, Model model) {
        switch (failure) {
            case SignInLaterException later -> {
                long seconds = Math.max(1, later.retryAfter().toSeconds());
                response.setStatus(later.status());
                response.setHeader(HttpHeaders.RETRY_AFTER, Long.toString(seconds));
                model.addAttribute("problem",
                        later.status() == HttpStatus.TOO_MANY_REQUESTS.value() ? "throttled" : "undecided");
                model.addAttribute("seconds", seconds);
            }
            case AuthenticationServiceException _ -> {
                response.setStatus(HttpStatus.SERVICE_UNAVAILABLE.value());
                model.addAttribute("problem", "away");
            }
            default -> {
                response.setStatus(HttpStatus.UNAUTHORIZED.value());
                model.addAttribute("problem", failure instanceof LockedException ? "blocked" : "wrong");
            }
        }
        model.addAttribute("to", Destination.checked(to));
        model.addAttribute("name", name);
        UnsentForm.of(request).ifPresent(form -> model.addAttribute("unsent", form));
        return VIEW;
    }

    private boolean isOpen() {
        try {
            return gateway.anonymous().isPresent();
        } catch (GatewayException e) {
            return false;
        }
    }
}
