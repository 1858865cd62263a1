package dev.roster.spring.metadata;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/**
 * Finds the names of properties in one class file, without loading the class: placeholders in annotations, conditions,
 * the prefixes of {@code @ConfigurationProperties}, and constants in methods that ask the {@code Environment} or a
 * {@code Binder}. A name too many only costs a finding; a name too few makes a false one.
 */
final class ClassScan extends ClassVisitor {
    private static final int ASM = SpringAsmInfo.ASM_VERSION;
    private static final Pattern NAME = Pattern.compile("[a-z][\\w-]*+(\\.[\\w\\[\\]-]++){0,20}");
    private static final Pattern ENVIRONMENT = Pattern
            .compile("org/springframework/core/env/\\w*(Environment|PropertyResolver)");
    private static final Pattern ENVIRONMENT_READ = Pattern.compile("\\w+Property|resolve\\w*Placeholders");
    private static final String BINDER = "org/springframework/boot/context/properties/bind/Binder";

    /** Stands for an argument in the recipe of a string concatenation. */
    private static final char ARGUMENT = 1;

    private final Predicate<String> isOwn;
    private final Set<String> names = new HashSet<>();
    private final List<String> relatedClasses = new ArrayList<>();
    private final List<String> methodPrefixes = new ArrayList<>();
    private String className = "";
    private @Nullable String classPrefix;

    /** @param isOwn tells by its name whether a class is the application's, not a library's */
    ClassScan(Predicate<String> isOwn) {
        super(ASM);
        this.isOwn = isOwn;
    }

    String className() {
        return className;
    }

    Set<String> names() {
        return names;
    }

    /** Returns its supertypes and annotations. */
    List<String> relatedClasses() {
        return relatedClasses;
    }

    Optional<String> classPrefix() {
        return Optional.ofNullable(classPrefix);
    }

    List<String> methodPrefixes() {
        return methodPrefixes;
    }

    @Override
    public void visit(int version, int access, String name, @Nullable String signature, @Nullable String superName,
            String[] interfaces) {
        className = name.replace('/', '.');
        Stream.concat(Stream.ofNullable(superName), Stream.of(interfaces))
                .forEach(type -> relatedClasses.add(type.replace('/', '.')));
    }

    @Override
    public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
        return new AnnotationScan(descriptor, prefix -> classPrefix = prefix);
    }

    @Override
    public FieldVisitor visitField(int access, String name, String descriptor, @Nullable String signature,
            @Nullable Object value) {
        return new FieldVisitor(ASM) {
            @Override
            public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                return new AnnotationScan(annotation, methodPrefixes::add);
            }
        };
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, @Nullable String signature,
            String @Nullable [] exceptions) {
        return new MethodScan();
    }

    private final class MethodScan extends MethodVisitor {
        private final List<String> constants = new ArrayList<>();
        private boolean readsEnvironment;
        private boolean binds;

        MethodScan() {
            super(ASM);
        }

        @Override
        public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
            return new AnnotationScan(descriptor, methodPrefixes::add);
        }

        @Override
        public AnnotationVisitor visitParameterAnnotation(int parameter, String descriptor, boolean visible) {
            return visitAnnotation(descriptor, visible);
        }

        @Override
        public AnnotationVisitor visitAnnotationDefault() {
            return visitAnnotation("Ljava/lang/Object;", true);
        }

        @Override
        public void visitLdcInsn(Object value) {
            if (value instanceof String text) {
                constants.add(text);
            }
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            if (arguments.length > 0 && arguments[0] instanceof String recipe && recipe.indexOf(ARGUMENT) > 0) {
                String start = recipe.substring(0, recipe.indexOf(ARGUMENT));
                constants.add(start.substring(0, start.lastIndexOf('.') + 1));
            }
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            binds |= owner.equals(BINDER) && name.startsWith("bind");
            readsEnvironment |= owner.startsWith("org/springframework/core/env/")
                    && ENVIRONMENT.matcher(owner).matches() && ENVIRONMENT_READ.matcher(name).matches();
        }

        @Override
        public void visitEnd() {
            if (!readsEnvironment && !binds) {
                return;
            }
            // The prefixes of libraries are left out: they have metadata, and "spring." would make every name known.
            boolean own = isOwn.test(className);
            for (String constant : constants) {
                names.addAll(Placeholders.in(constant));
                boolean isPrefix = constant.endsWith(".");
                String name = isPrefix ? constant.substring(0, constant.length() - 1) : constant;
                if (!NAME.matcher(name).matches()) {
                    continue;
                }
                if (own && (binds || isPrefix)) {
                    names.add(name + Placeholders.ALL_BELOW);
                } else if (!isPrefix && name.contains(".")) {
                    names.add(name);
                }
            }
        }
    }

    private final class AnnotationScan extends AnnotationVisitor {
        private final String type;
        private final Consumer<String> prefixes;
        private final Map<String, List<String>> attributes = new HashMap<>();

        /** @param prefixes receives the prefix, if the annotation is {@code @ConfigurationProperties} */
        AnnotationScan(String descriptor, Consumer<String> prefixes) {
            super(ASM);
            this.type = Type.getType(descriptor).getClassName();
            this.prefixes = prefixes;
            relatedClasses.add(type);
        }

        @Override
        public void visit(@Nullable String name, Object value) {
            // Kotlin's metadata is binary data in strings.
            if (value instanceof String text && !type.equals("kotlin.Metadata")) {
                names.addAll(Placeholders.in(text));
                attributes.computeIfAbsent(String.valueOf(name), key -> new ArrayList<>()).add(text);
            }
        }

        @Override
        public AnnotationVisitor visitAnnotation(@Nullable String name, String descriptor) {
            return new AnnotationScan(descriptor, prefixes);
        }

        @Override
        public AnnotationVisitor visitArray(@Nullable String name) {
            return new AnnotationVisitor(ASM) {
                @Override
                public void visit(@Nullable String none, Object value) {
                    AnnotationScan.this.visit(name, value);
                }

                @Override
                public AnnotationVisitor visitAnnotation(@Nullable String none, String descriptor) {
                    return AnnotationScan.this.visitAnnotation(name, descriptor);
                }
            };
        }

        @Override
        public void visitEnd() {
            if (!type.startsWith("org.springframework.boot.")) {
                return;
            }
            // By simple name, since the packages differ between the lines of Spring Boot.
            switch (type.substring(type.lastIndexOf('.') + 1)) {
                case "ConfigurationProperties" -> prefixes.accept(values("prefix", "value").findFirst().orElse(""));
                case "ConditionalOnProperty", "ConditionalOnBooleanProperty" -> {
                    String prefix = values("prefix").findFirst().orElse("").strip();
                    String start = prefix.isEmpty() || prefix.endsWith(".") ? prefix : prefix + ".";
                    values("name", "value").forEach(name -> names.add(start + name));
                }
                case "ConditionalOnEnabledHealthIndicator" ->
                    values("value").forEach(name -> names.add("management.health." + name + ".enabled"));
                case "ConditionalOnEnabledInfoContributor" ->
                    values("value").forEach(name -> names.add("management.info." + name + ".enabled"));
                case "Endpoint", "WebEndpoint", "JmxEndpoint" -> values("id")
                        .forEach(id -> Stream.of("access", "enabled", "cache.time-to-live")
                                .forEach(name -> names.add("management.endpoint." + id + "." + name)));
                default -> {
                }
            }
        }

        private Stream<String> values(String... attributeNames) {
            return Stream.of(attributeNames).flatMap(name -> attributes.getOrDefault(name, List.of()).stream());
        }
    }
}
