package dev.roster.server.web;

import dev.roster.server.web.CallerAuthenticationFilter.CallerAuthentication;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContext;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.ServletInvocableHandlerMethod;

/** Calls handlers, those that are {@link Heavy} on threads for heavy work. */
final class HeavyHandlers extends RequestMappingHandlerAdapter {
    private final HeavyCalls work;

    HeavyHandlers(HeavyCalls work) {
        this.work = work;
    }

    @Override
    protected ServletInvocableHandlerMethod createInvocableHandlerMethod(HandlerMethod handler) {
        return handler.hasMethodAnnotation(Heavy.class)
                ? new HeavyHandler(handler)
                : super.createInvocableHandlerMethod(handler);
    }

    private final class HeavyHandler extends ServletInvocableHandlerMethod {
        HeavyHandler(HandlerMethod handler) {
            super(handler);
        }

        @Override
        protected @Nullable Object doInvoke(@Nullable Object... arguments) throws Exception {
            return work.call(CallerAuthentication.current().orElse(null), inContext(() -> super.doInvoke(arguments)));
        }
    }

    /** Carries Spring's thread-locals to the thread that runs the call. */
    private static <T extends @Nullable Object> Callable<T> inContext(Callable<T> call) {
        SecurityContext security = SecurityContextHolder.getContext();
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        LocaleContext locale = LocaleContextHolder.getLocaleContext();
        return () -> {
            SecurityContextHolder.setContext(security);
            RequestContextHolder.setRequestAttributes(request);
            LocaleContextHolder.setLocaleContext(locale);
            try {
                return call.call();
            } finally {
                LocaleContextHolder.resetLocaleContext();
                RequestContextHolder.resetRequestAttributes();
                SecurityContextHolder.clearContext();
            }
        };
    }
}
