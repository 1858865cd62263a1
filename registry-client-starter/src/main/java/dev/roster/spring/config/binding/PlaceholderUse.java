package dev.roster.spring.config.binding;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotation.Adapt;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * An annotation of a bean with a placeholder or an expression, such as {@code @Value} or {@code @Scheduled}. Spring
 * resolves it when it creates the bean.
 *
 * @param element the class, field, method or parameter that has the annotation
 * @param attribute name of the annotation's attribute
 * @param text value of that attribute
 */
public record PlaceholderUse(DefinedBean bean, AnnotatedElement element, MergedAnnotation<?> annotation,
        String attribute,
        String text) {

    /** The classes in which none was found. Most are, and each refresh would read them again. */
    private static final Set<Class<?>> WITHOUT = Collections.newSetFromMap(new ConcurrentReferenceHashMap<>());

    /** Finds those of a bean. Spring's own classes are left out: they have few, and reading them all takes long. */
    public static List<PlaceholderUse> allOf(DefinedBean bean) {
        List<PlaceholderUse> uses = new ArrayList<>();
        try {
            Method factory = bean.factoryMethod();
            if (factory != null && !isPlatform(factory.getDeclaringClass())) {
                find(bean, factory, uses);
                findInParameters(bean, factory, uses);
            }
            for (Class<?> type : WITHOUT.contains(bean.type()) ? List.<Class<?>>of() : hierarchy(bean.type())) {
                findInClass(bean, type, uses);
            }
            // With a factory method, the constructors have not been read.
            if (factory == null && uses.isEmpty()) {
                WITHOUT.add(bean.type());
            }
        } catch (LinkageError | TypeNotPresentException e) {
            // A member names a class of an absent optional library, so Spring cannot read its annotations either.
            return uses;
        }
        return uses;
    }

    private static List<Class<?>> hierarchy(Class<?> type) {
        Set<Class<?>> types = new LinkedHashSet<>();
        for (Class<?> next = type; next != null; next = next.getSuperclass()) {
            types.add(next);
        }
        types.addAll(ClassUtils.getAllInterfacesForClassAsSet(type));
        return types.stream().filter(next -> !isPlatform(next)).toList();
    }

    private static boolean isPlatform(Class<?> type) {
        return Stream.of("java.", "jakarta.", "org.springframework.").anyMatch(type.getName()::startsWith);
    }

    private static void findInClass(DefinedBean bean, Class<?> type, List<PlaceholderUse> uses) {
        find(bean, type, uses);
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                find(bean, field, uses);
            }
        }
        for (Method method : type.getDeclaredMethods()) {
            if (method.getDeclaredAnnotations().length == 0 || method.isBridge()
                    || Modifier.isStatic(method.getModifiers())) {
                continue;
            }
            MergedAnnotations annotations = MergedAnnotations.from(method);
            if (!annotations.isPresent(Bean.class)) {
                find(bean, method, uses);
                if (annotations.isPresent(Autowired.class) || annotations.isPresent("jakarta.inject.Inject")) {
                    findInParameters(bean, method, uses);
                }
            }
        }
        if (type == bean.type() && bean.factoryMethod() == null) {
            Arrays.stream(type.getDeclaredConstructors()).forEach(made -> findInParameters(bean, made, uses));
        }
    }

    private static void findInParameters(DefinedBean bean, Executable executable, List<PlaceholderUse> uses) {
        Arrays.stream(executable.getParameters()).forEach(parameter -> find(bean, parameter, uses));
    }

    private static void find(DefinedBean bean, AnnotatedElement element, List<PlaceholderUse> uses) {
        if (element.getDeclaredAnnotations().length == 0) {
            return;
        }
        MergedAnnotations.from(element).stream().filter(found -> !found.getType().getName().startsWith("kotlin."))
                .forEach(found -> found.asMap(Adapt.CLASS_TO_STRING, Adapt.ANNOTATION_TO_MAP)
                        .forEach((attribute, value) -> texts(value)
                                .filter(text -> text.contains("${") || text.contains("#{"))
                                .forEach(text -> uses.add(new PlaceholderUse(bean, element, found, attribute, text)))));
    }

    private static Stream<String> texts(Object value) {
        if (value instanceof Object[] array) {
            return Arrays.stream(array).flatMap(PlaceholderUse::texts);
        }
        if (value instanceof Map<?, ?> nested) {
            return nested.values().stream().flatMap(PlaceholderUse::texts);
        }
        return value instanceof String text ? Stream.of(text) : Stream.empty();
    }

    /** Returns the first property that the text names, or else the bean's name. */
    public String subject() {
        int start = text.indexOf("${");
        return start < 0 ? bean.name() : text.substring(start + 2).split("[:}]", 2)[0];
    }

    /** Returns the annotation and the bean, for messages. */
    public String place() {
        return "@" + annotation.getType().getSimpleName() + " in bean '" + bean.shownName() + "'";
    }
}
