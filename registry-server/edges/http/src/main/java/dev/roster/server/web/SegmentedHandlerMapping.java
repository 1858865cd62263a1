package dev.roster.server.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.core.MethodParameter;
import org.springframework.http.server.PathContainer;
import org.springframework.http.server.PathContainer.Element;
import org.springframework.http.server.PathContainer.PathSegment;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.util.ServletRequestPathUtils;

/**
 * Skips handlers whose path segments cannot match. For every request, Spring would evaluate method, headers and media
 * types of all two hundred handlers with path variables before their path. The result is the same.
 *
 * <p>Lazy controllers of the console are mapped at the first request that may be for them, which shortens the start.
 */
final class SegmentedHandlerMapping extends RequestMappingHandlerMapping {
    private final ConcurrentHashMap<RequestMappingInfo, PathShape> shapes = new ConcurrentHashMap<>();
    private final Queue<String> deferred = new ConcurrentLinkedQueue<>();

    /** A request whose path need not be looked for again for each handler. */
    private static final class Asked extends HttpServletRequestWrapper {
        private final PathContainer path;

        Asked(HttpServletRequest request) {
            super(request);
            path = ServletRequestPathUtils.getParsedRequestPath(request).pathWithinApplication();
        }
    }

    @Override
    protected void processCandidateBean(String name) {
        if (name.startsWith("dev.roster.console.")
                && obtainApplicationContext() instanceof BeanDefinitionRegistry beans
                && beans.containsBeanDefinition(name) && beans.getBeanDefinition(name).isLazyInit()) {
            deferred.add(name);
        } else {
            super.processCandidateBean(name);
        }
    }

    /**
     * Resolves parameter names before requests share them. Spring 7.1.0 does so lazily, and a thread that races with
     * the first caller can get null, which fails its request.
     */
    @Override
    protected HandlerMethod createHandlerMethod(Object handler, Method method) {
        HandlerMethod created = super.createHandlerMethod(handler, method);
        for (MethodParameter parameter : created.getMethodParameters()) {
            var _ = parameter.getParameterName();
        }
        return created;
    }

    @Override
    protected @Nullable HandlerMethod getHandlerInternal(HttpServletRequest request) throws Exception {
        if (!deferred.isEmpty() && !request.getRequestURI().startsWith("/api/", request.getContextPath().length())) {
            mapDeferred();
        }
        return super.getHandlerInternal(request);
    }

    /** A name leaves the queue only once it is mapped, so concurrent requests wait here. */
    private synchronized void mapDeferred() {
        while (!deferred.isEmpty()) {
            super.processCandidateBean(deferred.element());
            deferred.remove();
        }
    }

    @Override
    protected @Nullable HandlerMethod lookupHandlerMethod(String lookupPath, HttpServletRequest request)
            throws Exception {
        return super.lookupHandlerMethod(lookupPath, new Asked(request));
    }

    @Override
    protected @Nullable RequestMappingInfo getMatchingMapping(RequestMappingInfo info, HttpServletRequest request) {
        return request instanceof Asked asked
                && !shapes.computeIfAbsent(info, SegmentedHandlerMapping::shape).mayMatch(asked.path)
                        ? null
                        : super.getMatchingMapping(info, request);
    }

    private static PathShape shape(RequestMappingInfo info) {
        Set<String> patterns = info.getPatternValues();
        return patterns.size() == 1 ? PathShape.of(patterns.iterator().next()) : PathShape.ANY;
    }

    /** A quick filter for a path pattern: its number of elements, and which are fixed. */
    static final class PathShape {

        /** Matches every path. */
        static final PathShape ANY = new PathShape(null);

        private static final String SEPARATOR = "/";

        /** Separators and segments in turn, null for a variable. The list is null if any path may match. */
        private final @Nullable List<@Nullable String> elements;

        private PathShape(@Nullable List<@Nullable String> elements) {
            this.elements = elements;
        }

        /** Returns the shape of a pattern, as {@link org.springframework.web.util.pattern.PathPattern} reads it. */
        static PathShape of(String pattern) {
            if (!pattern.startsWith(SEPARATOR) || pattern.contains("**") || pattern.contains("{*")) {
                return ANY;
            }
            List<@Nullable String> elements = new ArrayList<>();
            for (String segment : pattern.substring(1).split(SEPARATOR, -1)) {
                elements.add(SEPARATOR);
                if (!segment.isEmpty()) {
                    elements.add(isFixed(segment) ? segment : null);
                }
            }
            return new PathShape(elements);
        }

        private static boolean isFixed(String segment) {
            return segment.chars().allMatch(c -> Character.isLetterOrDigit(c) || c == '-' || c == '_' || c == '.');
        }

        /** False means that the path certainly does not match. */
        boolean mayMatch(PathContainer path) {
            if (elements == null) {
                return true;
            }
            List<Element> asked = path.elements();
            if (elements.size() != asked.size()) {
                return false;
            }
            for (int i = 0; i < asked.size(); i++) {
                String fixed = elements.get(i);
                if (fixed != null && !fixed.equals(text(asked.get(i)))) {
                    return false;
                }
            }
            return true;
        }

        private static String text(Element element) {
            return element instanceof PathSegment segment ? segment.valueToMatch() : element.value();
        }
    }
}
