package dev.roster.server.web;

import dev.roster.server.admission.AdmissionPipeline;
import java.util.List;
import org.springframework.boot.webmvc.autoconfigure.WebMvcRegistrations;
import org.springframework.stereotype.Component;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Configures Spring MVC for the handlers below {@code /api}. */
@Component
final class ApiMvc implements WebMvcConfigurer, WebMvcRegistrations {

    private final AdmissionInterceptor admission;
    private final HeavyCalls work;

    ApiMvc(AdmissionPipeline pipeline, ProblemResolver problems, HeavyCalls work) {
        this.admission = new AdmissionInterceptor(pipeline, problems);
        this.work = work;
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
        // Shortcuts skip interceptors: a rule about who may call what belongs in an AdmissionCheck.
        registry.addInterceptor(admission).addPathPatterns("/api/**");
        registry.addInterceptor(new ParameterInterceptor()).addPathPatterns("/api/**");
    }

    @Override
    public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
        resolvers.add(new ApiArguments());
    }
}
