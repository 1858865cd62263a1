package dev.roster.spring.config.usage;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.util.ClassUtils;

/** What the byte code of one method calls, reads and writes. */
final class MethodCode extends MethodVisitor {
    private static final Set<String> STORING = Set.of("put", "putIfAbsent", "computeIfAbsent", "compute", "set",
            "compareAndSet", "updateAndGet", "add", "addAll");
    private static final Set<String> LOOKUPS = Set.of("getProperty", "getRequiredProperty", "containsProperty", "bind",
            "bindOrCreate");

    /** Its place among all methods that were read, which orders what is found about them. */
    final int position;
    final Class<?> owner;
    final String name;
    final String descriptor;
    final Set<Member> calls = new HashSet<>();

    /** Lambdas and method references, which may run at any time or never. */
    final Set<Member> handles = new HashSet<>();
    final Set<Member> reads = new HashSet<>();
    final Set<Member> writes = new HashSet<>();
    private final Set<String> constants = new HashSet<>();
    private boolean cacheable;

    /** A method or field as an instruction names it; the owner is a class name with dots. */
    record Member(String owner, String name, String descriptor) {

        static Member of(String internalName, String name, String descriptor) {
            return new Member(internalName.replace('/', '.'), name, descriptor);
        }
    }

    private MethodCode(int position, Class<?> owner, String name, String descriptor) {
        super(SpringAsmInfo.ASM_VERSION);
        this.position = position;
        this.owner = owner;
        this.name = name;
        this.descriptor = descriptor;
    }

    /**
     * Reads the methods that a class declares.
     *
     * @param first the position of the first one
     * @throws IOException if it has no class file, as in a native image
     */
    static List<MethodCode> allOf(Class<?> type, int first) throws IOException {
        List<MethodCode> methods = new ArrayList<>();
        try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
            new ClassReader(file).accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
                @Override
                public MethodVisitor visitMethod(int access, String name, String descriptor, String signature,
                        String[] exceptions) {
                    MethodCode method = new MethodCode(first + methods.size(), type, name, descriptor);
                    methods.add(method);
                    return method;
                }
            }, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        }
        return methods;
    }

    @Override
    public void visitMethodInsn(int opcode, String type, String method, String signature, boolean isInterface) {
        calls.add(Member.of(type, method, signature));
    }

    @Override
    public void visitInvokeDynamicInsn(String method, String signature, Handle bootstrap, Object... arguments) {
        for (Object argument : arguments) {
            if (argument instanceof Handle handle) {
                (handle.getTag() == Opcodes.H_GETFIELD ? reads : handles)
                        .add(Member.of(handle.getOwner(), handle.getName(), handle.getDesc()));
            }
        }
    }

    @Override
    public void visitFieldInsn(int opcode, String type, String field, String signature) {
        (opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC ? reads : writes)
                .add(Member.of(type, field, signature));
    }

    @Override
    public void visitLdcInsn(Object value) {
        if (value instanceof String text) {
            constants.add(text);
        }
    }

    @Override
    public @Nullable AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
        cacheable |= annotation.endsWith("/Cacheable;");
        return null;
    }

    boolean isConstructor() {
        return name.equals("<init>");
    }

    /** Returns the constants that it may pass to the environment or a binder as names of properties. */
    Set<String> propertyNames() {
        return !constants.isEmpty() && calls.stream()
                .anyMatch(call -> call.owner.startsWith("org.springframework.") && LOOKUPS.contains(call.name))
                        ? constants
                        : Set.of();
    }

    /** Returns whether it keeps something beyond the call: in a field, a cache, or a container that is in a field. */
    boolean stores() {
        return cacheable || !writes.isEmpty()
                || (calls.stream().anyMatch(call -> STORING.contains(call.name)) && reads.stream().anyMatch(
                        field -> field.descriptor.startsWith("Ljava/util/") || field.descriptor.endsWith("Cache;")));
    }

    @Override
    public String toString() {
        return ClassUtils.getShortName(owner) + (isConstructor() ? "" : "." + name);
    }
}
