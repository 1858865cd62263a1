package dev.roster.server.web;

import dev.roster.server.admission.CatchUp;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.web.servlet.HandlerInterceptor;

/** Rejects API reads until this member has caught up. Writes may pass: the store checks their conditions on commit. */
record CatchUpInterceptor(CatchUp catchUp) implements HandlerInterceptor {

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (request.getMethod().equals("GET") || request.getMethod().equals("HEAD")
                || request.getRequestURI().equals("/api/v1/watch")) {
            catchUp.require();
        }
        return true;
    }
}
