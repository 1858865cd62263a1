package dev.roster.server.web;

import dev.roster.api.config.ConfigRead;
import dev.roster.api.config.ConfigReadResult;
import dev.roster.api.config.PublishRequest;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.web.ParameterInterceptor.KnownParameters;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpEntity;
import org.springframework.http.MediaType;
import org.springframework.http.server.PathContainer;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.method.support.HandlerMethodArgumentResolverComposite;
import org.springframework.web.method.support.InvocableHandlerMethod;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.servlet.mvc.method.annotation.ServletRequestDataBinderFactory;
import org.springframework.web.util.UriComponents;
import org.springframework.web.util.UriComponentsBuilder;
import org.springframework.web.util.UriUtils;
import org.springframework.web.util.pattern.PathPattern;
import tools.jackson.databind.json.JsonMapper;

/**
 * Responds to a batch of reads by calling their {@link Batchable} handlers in turn. Each result is written before the
 * next one is read, so a batch needs the memory of one, and each heavy read queues like a request. Thread-safe.
 */
@Component
public final class ReadBatches {
    /** The results end after this many bytes. */
    private static final int MAX_BYTES = 32 * 1024 * 1024;
    private static final int TOO_MANY_REQUESTS = 429;

    private final List<Route> routes;
    private final ProblemResolver problems;
    private final JsonMapper json;

    private record Route(String method, PathPattern pattern, InvocableHandlerMethod handler,
            KnownParameters parameters) {}

    ReadBatches(RequestMappingHandlerMapping requestMappingHandlerMapping, RequestMappingHandlerAdapter adapter,
            ProblemResolver problems, JsonMapper json) {
        this.routes = requestMappingHandlerMapping.getHandlerMethods().entrySet().stream()
                .filter(one -> one.getValue().hasMethodAnnotation(Batchable.class))
                .map(one -> route(one.getKey(), one.getValue(), (HeavyHandlers) adapter)).toList();
        this.problems = problems;
        this.json = json;
    }

    private static Route route(RequestMappingInfo info, HandlerMethod method, HeavyHandlers adapter) {
        InvocableHandlerMethod handler = adapter.createInvocableHandlerMethod(method.createWithResolvedBean());
        handler.setHandlerMethodArgumentResolvers(
                new HandlerMethodArgumentResolverComposite().addResolvers(adapter.getArgumentResolvers()));
        handler.setDataBinderFactory(new ServletRequestDataBinderFactory(null, adapter.getWebBindingInitializer()));
        return new Route(info.getMethodsCondition().getMethods().iterator().next().name(),
                Objects.requireNonNull(info.getPathPatternsCondition()).getFirstPattern(), handler,
                KnownParameters.of(method));
    }

    /**
     * Writes the results. A failure that a client would retry ends them, or fails the batch if it is the first.
     *
     * @param reads at least one
     */
    public void respond(String namespace, List<ConfigRead> reads, HttpServletRequest request,
            HttpServletResponse response) throws Exception {
        long bytes = 0;
        for (int at = 0; at < reads.size() && bytes < MAX_BYTES; at++) {
            ConfigReadResult result;
            try {
                result = new ConfigReadResult(invoke(namespace, reads.get(at), request), null);
            } catch (Exception e) {
                ProblemReport report = problems.report(e);
                if (report.kind().status() < TOO_MANY_REQUESTS) {
                    result = new ConfigReadResult(null,
                            ProblemWriter.problem(report, request.getRequestURI(), RequestIdFilter.of(request)));
                } else if (at == 0) {
                    throw e;
                } else {
                    break;
                }
            }
            response.setContentType(MediaType.APPLICATION_JSON_VALUE);
            OutputStream out = response.getOutputStream();
            byte[] encoded = json.writeValueAsBytes(result);
            out.write((at == 0 ? "{\"results\":[" : ",").getBytes(StandardCharsets.UTF_8));
            out.write(encoded);
            bytes += encoded.length;
        }
        response.getOutputStream().write("]}".getBytes(StandardCharsets.UTF_8));
    }

    private @Nullable Object invoke(String namespace, ConfigRead read, HttpServletRequest batch) throws Exception {
        Map<String, String[]> parameters = new HashMap<>();
        PathContainer path;
        byte[] archive;
        try {
            UriComponents target = UriComponentsBuilder.fromUriString(Objects.toString(read.target(), "")).build(true);
            target.getQueryParams().forEach((name, values) -> parameters.put(name,
                    values.stream().map(value -> UriUtils.decode(Objects.toString(value, ""), StandardCharsets.UTF_8))
                            .toArray(String[]::new)));
            path = PathContainer.parsePath("/api/v1/namespaces/"
                    + UriUtils.encode(namespace, StandardCharsets.UTF_8) + "/"
                    + String.join("/", target.getPathSegments()));
            archive = Base64.getDecoder().decode(Objects.toString(read.archive(), ""));
        } catch (IllegalArgumentException e) {
            throw ProblemException.invalidArgument("reads", null, "percent-encoded targets, and archives in Base64");
        }
        for (Route route : routes) {
            PathPattern.PathMatchInfo match = route.pattern().matchAndExtract(path);
            if (match != null && route.method().equals(read.method())) {
                route.parameters().check(parameters);
                Object result = route.handler().invokeForRequest(
                        new ServletWebRequest(new OneRead(batch, match.getUriVariables(), parameters)),
                        new ModelAndViewContainer(), archive,
                        Objects.requireNonNullElse(read.document(), new PublishRequest(null, null, null)));
                return result instanceof HttpEntity<?> entity ? entity.getBody() : result;
            }
        }
        throw ProblemException.invalidArgument("target", read.target(), "an operation that a batch may have");
    }

    /** The batch's request, with the path variables and the query of one read. */
    private static final class OneRead extends HttpServletRequestWrapper {
        private final Map<String, String> variables;
        private final Map<String, String[]> parameters;

        OneRead(HttpServletRequest batch, Map<String, String> variables, Map<String, String[]> parameters) {
            super(batch);
            this.variables = variables;
            this.parameters = parameters;
        }

        @Override
        public @Nullable Object getAttribute(String name) {
            return name.equals(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) ? variables : super.getAttribute(name);
        }

        @Override
        public String @Nullable [] getParameterValues(String name) {
            return parameters.get(name);
        }

        @Override
        public @Nullable String getParameter(String name) {
            String[] values = parameters.get(name);
            return values == null ? null : values[0];
        }
    }
}
