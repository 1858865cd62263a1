package dev.roster.server.store.raft.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/**
 * Loads Roster and Atomix a second time, with their calls to clocks, random numbers, executors and files redirected to
 * {@link Substitutes}. Atomix creates threads and reads clocks by itself, so that they cannot be injected.
 */
final class RewritingClassLoader extends ClassLoader {

    private static final ClassDesc SUBSTITUTES = describe(Substitutes.class);
    private static final Map<ClassDesc, ClassDesc> REPLACED_TYPES = Map.of(describe(ScheduledThreadPoolExecutor.class),
            describe(SimulatedExecutor.class), describe(RandomAccessFile.class), describe(SimulatedFile.class));
    private static final ClassDesc RANDOM = describe(Random.class);

    private final Map<Callee, DirectMethodHandleDesc> substitutes = new HashMap<>();
    private final ClassFile classFile;

    private record Callee(ClassDesc owner, String name, String descriptor) {

        static Callee of(MemberRefEntry member) {
            return new Callee(member.owner().asSymbol(), member.name().stringValue(), member.type().stringValue());
        }

        boolean createsUnseededRandom() {
            return owner.equals(RANDOM) && name.equals(ConstantDescs.INIT_NAME) && descriptor.equals("()V");
        }

        boolean createsReplacedType() {
            return REPLACED_TYPES.containsKey(owner) && name.equals(ConstantDescs.INIT_NAME);
        }
    }

    RewritingClassLoader(ClassLoader parent) {
        super(parent);
        classFile = ClassFile.of(ClassFile.ClassHierarchyResolverOption
                .of(ClassHierarchyResolver.defaultResolver().orElse(ClassHierarchyResolver.ofResourceParsing(parent))));
        addSubstitutes(Substitutes.class);
        addSubstitutes(FileSubstitutes.class);
    }

    private void addSubstitutes(Class<?> owner) {
        for (Method method : owner.getMethods()) {
            MethodTypeDesc type = MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                    .describeConstable().orElseThrow();
            DirectMethodHandleDesc substitute = MethodHandleDesc.ofMethod(DirectMethodHandleDesc.Kind.STATIC,
                    describe(owner), method.getName(), type);
            if (method.getAnnotation(Substitutes.Static.class) instanceof Substitutes.Static of) {
                substitutes.put(new Callee(describe(of.value()), method.getName(), type.descriptorString()),
                        substitute);
            } else if (method.isAnnotationPresent(Substitutes.Instance.class)) {
                substitutes.put(new Callee(type.parameterType(0), method.getName(),
                        type.dropParameterTypes(0, 1).descriptorString()), substitute);
            }
        }
    }

    private static ClassDesc describe(Class<?> type) {
        return type.describeConstable().orElseThrow();
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("dev.roster.") && !name.startsWith("io.atomix.")) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] original = in.readAllBytes();
            byte[] bytes = name.startsWith(getClass().getPackageName() + ".") ? original : rewrite(original);
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private byte[] rewrite(byte[] original) {
        ClassModel model = classFile.parse(original);
        for (PoolEntry entry : model.constantPool()) {
            if (entry instanceof MemberRefEntry member && isRedirected(Callee.of(member))) {
                return classFile.transformClass(model, ClassTransform.transformingMethodBodies(this::rewrite));
            }
        }
        return original;
    }

    private boolean isRedirected(Callee callee) {
        return substitutes.containsKey(callee) || callee.createsUnseededRandom() || callee.createsReplacedType();
    }

    private void rewrite(CodeBuilder code, CodeElement element) {
        switch (element) {
            case NewObjectInstruction object when REPLACED_TYPES.containsKey(object.className().asSymbol()) ->
                code.new_(REPLACED_TYPES.get(object.className().asSymbol()));
            case InvokeInstruction call when isRedirected(Callee.of(call.method())) -> redirect(code, call);
            case InvokeDynamicInstruction lambda -> code.invokedynamic(DynamicCallSiteDesc.of(lambda.bootstrapMethod(),
                    lambda.name().stringValue(), lambda.typeSymbol(),
                    lambda.bootstrapArgs().stream().map(this::redirect).toArray(ConstantDesc[]::new)));
            default -> code.with(element);
        }
    }

    private void redirect(CodeBuilder code, InvokeInstruction call) {
        Callee callee = Callee.of(call.method());
        if (callee.createsReplacedType()) {
            code.invokespecial(REPLACED_TYPES.get(callee.owner()), callee.name(), call.typeSymbol());
        } else if (callee.createsUnseededRandom()) {
            code.invokestatic(SUBSTITUTES, "seed", MethodTypeDesc.of(ConstantDescs.CD_long));
            code.invokespecial(RANDOM, callee.name(), MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_long));
        } else {
            code.invokestatic(substitutes.get(callee).owner(), callee.name(), substitutes.get(callee).invocationType());
        }
    }

    /** Redirects a method reference, such as {@code System::nanoTime}. */
    private ConstantDesc redirect(ConstantDesc argument) {
        if (argument instanceof DirectMethodHandleDesc method && substitutes.get(new Callee(method.owner(),
                method.methodName(), method.lookupDescriptor())) instanceof DirectMethodHandleDesc substitute) {
            return substitute;
        }
        return argument;
    }
}
