package dev.roster.console.problems;

import dev.roster.api.Problem;
import dev.roster.client.RosterRejectedException;
import dev.roster.console.gateway.ConfirmationNeededException;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.gateway.ServerAwayException;
import dev.roster.console.layout.NoSuchEnvironmentException;
import dev.roster.console.layout.ServerTexts;
import dev.roster.console.layout.Shells;
import dev.roster.console.provider.ProviderException;
import dev.roster.console.session.Destination;
import dev.roster.console.session.MissingRightException;
import dev.roster.console.session.SessionCookies;
import dev.roster.console.session.UnsentForm;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.TypeMismatchException;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.security.web.firewall.RequestRejectedException;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.servlet.ModelAndView;

/** Turns what controllers of the console throw into pages. Before the server's own handling, which answers with JSON. */
@ControllerAdvice("dev.roster.console")
@Order(Ordered.HIGHEST_PRECEDENCE)
class ProblemPages {
    private static final Logger log = LoggerFactory.getLogger(ProblemPages.class);

    private final Shells shells;
    private final SessionCookies sessions;

    ProblemPages(Shells shells, SessionCookies sessions) {
        this.sessions = sessions;
        this.shells = shells;
    }

    @ExceptionHandler
    ModelAndView refused(RefusedException e, HttpServletRequest request, HttpServletResponse response) {
        Problem problem = e.problem();
        if (problem.status() == HttpStatus.UNAUTHORIZED.value()) {
            return sessionEnded(request, response);
        }
        e.retryAfter().ifPresent(
                delay -> response.setHeader(HttpHeaders.RETRY_AFTER, Long.toString(Math.max(1, delay.toSeconds()))));
        String kind = switch (problem.status()) {
            case 400 -> "invalid";
            case 403 -> "forbidden";
            case 404 -> "not-found";
            case 409 -> ServerTexts.isFullQuota(problem) ? "quota" : "conflict";
            case 410, 412, 428 -> "changed";
            case 413 -> "too-large";
            case 429 -> "busy";
            case 503 -> "unknown".equals(problem.outcome()) ? "outcome-unknown" : "busy";
            default -> "failed";
        };
        return pageWithForm(new ProblemPage(kind, problem.status(), problem, null), request);
    }

    @ExceptionHandler
    ModelAndView unconfirmed(ConfirmationNeededException e, HttpServletRequest request) {
        ModelAndView page = pageWithForm(new ProblemPage("conflict", e.problem().status(), e.problem(), null), request);
        if (page.getModel().containsKey("unsent")) {
            page.setViewName("console/problems/confirm");
        }
        return page;
    }

    /** The client refuses to make a path of a name such as {@code ..}, before anything is asked. */
    @ExceptionHandler
    ModelAndView unaskable(RosterRejectedException e, HttpServletRequest request, HttpServletResponse response) {
        return refused(new RefusedException(e.problem(), null, e), request, response);
    }

    @ExceptionHandler
    ModelAndView away(ServerAwayException e, HttpServletRequest request) {
        log.warn("The server did not answer: {}", e.getMessage());
        return pageWithForm(ProblemPage.of(e.outcomeUnknown() ? "outcome-unknown" : "away", 503), request);
    }

    @ExceptionHandler
    ModelAndView providerAway(ProviderException.Away e, HttpServletRequest request) {
        return pageWithForm(ProblemPage.of("provider-away", 503), request);
    }

    @ExceptionHandler
    ModelAndView missingRight(MissingRightException e, HttpServletRequest request) {
        return pageWithForm(new ProblemPage("forbidden", 403, null, e), request);
    }

    @ExceptionHandler
    ModelAndView noSuchPage(NoSuchPageException e, HttpServletRequest request) {
        return pageWithForm(ProblemPage.of("no-page", 404), request);
    }

    @ExceptionHandler
    ModelAndView noSuchEnvironment(NoSuchEnvironmentException e, HttpServletRequest request) {
        return pageWithForm(ProblemPage.of("no-namespace", 404), request).addObject("wanted", e.name());
    }

    /** A parameter or a path that no link and no form of ours has, of the wrong type or with characters that no name has. */
    @ExceptionHandler({TypeMismatchException.class, RequestRejectedException.class})
    ModelAndView mistyped(RuntimeException e, HttpServletRequest request) {
        return page(ProblemPage.of("invalid", 400), request);
    }

    /** The edge of a request: whatever else happens is a defect of the console, or a request that no page of ours sends. */
    @ExceptionHandler
    ModelAndView anything(Exception e, HttpServletRequest request) {
        if (e instanceof ErrorResponse answer && answer.getStatusCode().is4xxClientError()) {
            return pageWithForm(ProblemPage.of("invalid", answer.getStatusCode().value()), request);
        }
        log.error("{} {} failed", request.getMethod(), request.getRequestURI(), e);
        return pageWithForm(ProblemPage.of("failed", 500), request);
    }

    /** The token was revoked or has expired, so the session is of no use any more. */
    private ModelAndView sessionEnded(HttpServletRequest request, HttpServletResponse response) {
        String to = Destination.of(request);
        sessions.end(request, response);
        if (UnsentForm.of(request).isPresent()) {
            return new ModelAndView("forward:" + UnsentForm.PAGE);
        }
        ModelAndView signIn = new ModelAndView("redirect:/console/sign-in");
        signIn.addObject("ended", "");
        if (!Destination.START.equals(to)) {
            signIn.addObject("to", to);
        }
        return signIn;
    }

    /** Only for requests that have reached a controller: their form can be read, and comes from a page of ours. */
    private ModelAndView pageWithForm(ProblemPage problem, HttpServletRequest request) {
        ModelAndView page = page(problem, request).addObject("back", Destination.before(request));
        UnsentForm.of(request).ifPresent(form -> page.addObject("unsent", form));
        return page;
    }

    ModelAndView page(ProblemPage problem, HttpServletRequest request) {
        ModelAndView page = new ModelAndView("console/problems/problem");
        page.setStatus(HttpStatus.valueOf(problem.status()));
        page.addObject("problem", problem);
        page.addObject("shell", shells.shellWithoutServer(request));
        return page;
    }
}
