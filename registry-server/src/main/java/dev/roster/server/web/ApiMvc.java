package dev.roster.server.web;

import dev.roster.server.admission.CatchUp;
import dev.roster.server.admission.ConcurrencyLimits;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.TokenUses;
import java.util.List;
import org.springframework.boot.webmvc.autoconfigure.WebMvcRegistrations;
import org.springframework.stereotype.Component;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Tells Spring MVC of what every handler below {@code /api} goes through. */
@Component
final class ApiMvc implements WebMvcConfigurer, WebMvcRegistrations {

    private final AuditLog audit;
    private final TokenUses uses;
    private final ConcurrencyLimits concurrency;
    private final HeavyCalls work;
    private final CatchUp catchUp;

    ApiMvc(AuditLog audit, TokenUses uses, ConcurrencyLimits concurrency, HeavyCalls work, CatchUp catchUp) {
        this.catchUp = catchUp;
        this.uses = uses;
        this.work = work;
        this.audit = audit;
        this.concurrency = concurrency;
    }

    @Override
    public RequestMappingHandlerMapping getRequestMappingHandlerMapping() {
        return new SegmentedHandlerMapping();
    }

    @Override
    public RequestMappingHandlerAdapter getRequestMappingHandlerAdapter() {
        return new HeavyHandlers(work);
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(new ConcurrencyInterceptor(concurrency)).addPathPatterns("/api/**");
        // Operators ask a member that does not catch up what it knows of the cluster.
        registry.addInterceptor(new CatchUpInterceptor(catchUp)).addPathPatterns("/api/**").excludePathPatterns(
                "/api/v1/cluster", "/api/v1/cluster/usage", "/api/v1/identity", "/api/v1/openapi");
        registry.addInterceptor(new AuditInterceptor(audit)).addPathPatterns("/api/**");
        registry.addInterceptor(new RoleInterceptor(uses)).addPathPatterns("/api/**");
        registry.addInterceptor(new ParameterInterceptor()).addPathPatterns("/api/**");
    }

    @Override
    public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
        resolvers.add(new ApiArguments());
    }
}
