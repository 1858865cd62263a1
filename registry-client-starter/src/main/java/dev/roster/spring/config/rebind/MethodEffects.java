package dev.roster.spring.config.rebind;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * What some methods of a bean do, by their byte code and that of the methods they call. Code that cannot be followed
 * counts as reaching outside of the bean.
 */
final class MethodEffects extends MethodVisitor {

    /** Bounds the time and the depth of the stack where calls lead into a large library. */
    private static final int MAX_METHODS = 200;
    /** Classes whose methods change nothing but their arguments, or only log. */
    private static final Pattern HARMLESS = Pattern.compile("java\\.lang\\.(?!Thread|Run|Process)\\w+"
            + "|java\\.util\\.(?!Timer|ServiceLoader)[\\w$]+|java\\.util\\.(stream|regex|logging)\\..*"
            + "|java\\.util\\.concurrent\\.(Concurrent|CopyOnWrite|TimeUnit|ThreadLocalRandom).*"
            + "|java\\.(time|math|text|nio\\.charset)\\..*|java\\.net\\.(URI|URL..coder)|java\\.nio\\.file\\.Paths?"
            + "|java\\.io\\.PrintStream|javax\\.crypto\\.spec\\..*|.*(Exception|Error)"
            + "|kotlin\\.(jvm\\.internal|text|collections|ranges|comparisons|Unit|Pair|TuplesKt).*"
            + "|org\\.slf4j\\..*|org\\.apache\\.(commons\\.(logging|lang3)|logging\\.log4j)\\..*"
            + "|com\\.google\\.common\\.(base|collect)\\..*"
            + "|org\\.springframework\\.util\\.(Assert|(String|Collection|Object)Utils|unit\\..*)");
    private static final Pattern ENVIRONMENT = Pattern
            .compile("org\\.springframework\\.core\\.env\\.\\w*(Environment|PropertyResolver)");
    private static final Pattern MUTATING = Pattern
            .compile("(add|put|remove|retain|clear|sort|replace|compute|merge|reverse|set).*");

    private static final Pattern REMOVING = Pattern
            .compile("(remove|delete|unregister|deregister|unbind|unsubscribe).*");
    private static final Pattern ADDING = Pattern.compile("(add|putAll|release|offer|append).*");
    private static final Pattern KEYED = Pattern.compile("(add|put|compute|merge|register).*");
    private static final Pattern CLOSING = Pattern.compile("close|dispose|shutdown.*");

    /** The names of the fields that they assign or clear. */
    final Set<String> written = new HashSet<>();
    /** The fields whose result depends on their earlier value: read and then assigned, or a container that changes. */
    final Set<String> updated = new HashSet<>();
    /** The fields whose objects they close for good. */
    final Set<String> closed = new HashSet<>();
    final Set<String> read = new HashSet<>();
    final Set<String> constants = new HashSet<>();
    /** Whether they may change something outside of the bean, or depend on something that a twin does not have. */
    boolean reachesOutside;
    /** Whether they are seen to write a static field, or to change another bean. */
    boolean changesSharedState;
    /** Whether they remove an entry, a file or a static reference. */
    boolean unregisters;
    /** Whether they add to a static container, or to an object whose code cannot be followed. */
    boolean addsOutside;
    /** Whether it depends on the values where or whether they write outside, as with a key of a static map. */
    boolean writesOutsideByValue;

    boolean empties;
    boolean readsEnvironment;
    boolean callsSetter;

    private final Class<?> bean;
    private final Predicate<Class<?>> isOtherBean;
    private final Predicate<Class<?>> hasTwin;
    private final Map<Class<?>, Boolean> otherBeans = new HashMap<>();
    private final Set<String> visited = new HashSet<>();
    private final Set<String> containersRead = new HashSet<>();
    private final Set<String> created = new HashSet<>();
    private boolean readsStaticContainer;
    private boolean branches;
    private String lastRead = "";

    /**
     * Reads the methods.
     *
     * @param isOtherBean tells the classes of other beans
     * @param hasTwin tells those among them that the methods may read
     */
    MethodEffects(Class<?> bean, Collection<? extends Executable> methods, Predicate<Class<?>> isOtherBean,
            Predicate<Class<?>> hasTwin) {
        super(SpringAsmInfo.ASM_VERSION);
        this.bean = bean;
        this.isOtherBean = type -> !type.isAssignableFrom(bean) && isOtherBean.test(type);
        this.hasTwin = hasTwin;
        methods.forEach(this::follow);
    }

    static boolean areOfOneProject(Class<?> one, Class<?> other) {
        return !Members.isOfJdk(one) && project(one).equals(project(other));
    }

    private static List<String> project(Class<?> type) {
        return Stream.of(type.getPackageName().split("\\.", 3)).limit(2).toList();
    }

    private void follow(Executable method) {
        Class<?> owner = method.getDeclaringClass();
        if (Members.isOfJdk(owner) || !visited.add(method.toString())) {
            return;
        }
        if (visited.size() > MAX_METHODS) {
            reachesOutside = true;
            return;
        }
        reachesOutside |= Modifier.isAbstract(method.getModifiers()) || Modifier.isNative(method.getModifiers());
        try (InputStream file = owner.getResourceAsStream(ClassUtils.getClassFileName(owner))) {
            new ClassReader(file).accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
                @Override
                public @Nullable MethodVisitor visitMethod(int access, String name, String descriptor,
                        String signature, String[] exceptions) {
                    return signatureOf(method).equals(name + descriptor) ? MethodEffects.this : null;
                }
            }, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        } catch (IOException | RuntimeException | LinkageError e) {
            reachesOutside = true;
        }
    }

    private static String signatureOf(Executable executable) {
        return executable instanceof Method method
                ? method.getName() + Type.getMethodDescriptor(method)
                : "<init>" + Type.getConstructorDescriptor((Constructor<?>) executable);
    }

    private Class<?> load(String internalName) {
        return ClassUtils.resolveClassName(internalName.replace('/', '.'), bean.getClassLoader());
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        Class<?> type = load(owner);
        callsSetter |= name.startsWith("set");
        unregisters |= REMOVING.matcher(name).matches() && !owner.endsWith("/ThreadLocal");
        changesSharedState |= (name.startsWith("register") || MUTATING.matcher(name).matches()) && isOtherBean(type);
        writesOutsideByValue |= KEYED.matcher(name).matches()
                ? isOtherBean(type) || (readsStaticContainer && Containers.isContainer(type))
                : branches && name.startsWith("set") && (opcode == Opcodes.INVOKESTATIC || isOtherBean(type));
        empties |= REMOVING.matcher(name).matches() || name.matches("(clear|reset|drain).*");
        if (CLOSING.matcher(name).matches()) {
            closed.add(lastRead);
        }
        if (ENVIRONMENT.matcher(type.getName()).matches() && !name.equals("getPropertySources")) {
            readsEnvironment = true;
        } else if (Members.isOfJdk(type) && (Containers.isContainer(type) || owner.endsWith("/Collections"))
                && MUTATING.matcher(name).matches()) {
            updated.addAll(containersRead);
            addsOutside |= readsStaticContainer && ADDING.matcher(name).matches();
            if (name.equals("clear")) {
                written.add(lastRead);
            }
        } else if (type.isArray() || (HARMLESS.matcher(type.getName()).matches() && !isOtherBean(type))) {
            // Such as System.setProperty and TimeZone.setDefault.
            reachesOutside |= opcode == Opcodes.INVOKESTATIC && name.matches("(set|clear).*");
        } else if (isOwn(type)) {
            boolean virtual = opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE;
            Class<?> receiver = virtual && type.isAssignableFrom(bean) ? bean : type;
            Stream.concat(Stream.of(ReflectionUtils.getAllDeclaredMethods(receiver)),
                    Stream.of(type.getDeclaredConstructors()))
                    .filter(method -> signatureOf(method).equals(name + descriptor)).findFirst()
                    .ifPresentOrElse(this::follow, () -> reachesOutside = true);
        } else {
            reachesOutside = true;
            // An object that they have just created or built starts empty.
            addsOutside |= ADDING.matcher(name).matches() && !created.contains(owner) && !owner.endsWith("Builder");
            if (name.equals("<init>")) {
                created.add(owner);
            }
        }
    }

    private boolean isOtherBean(Class<?> type) {
        return !Members.isOfJdk(type) && otherBeans.computeIfAbsent(type, isOtherBean::test);
    }

    private boolean isOwn(Class<?> type) {
        return isOtherBean(type)
                ? hasTwin.test(type)
                : areOfOneProject(type, bean) || (type.isAssignableFrom(bean) && !Members.isOfJdk(type));
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        for (Object argument : arguments) {
            if (argument instanceof Handle lambda && lambda.getTag() >= Opcodes.H_INVOKEVIRTUAL) {
                visitMethodInsn(lambda.getTag() == Opcodes.H_INVOKESTATIC
                        ? Opcodes.INVOKESTATIC
                        : Opcodes.INVOKEVIRTUAL, lambda.getOwner(), lambda.getName(), lambda.getDesc(), false);
            } else if (argument instanceof String pattern) {
                // The constant parts of a concatenation.
                constants.addAll(List.of(pattern.split("\u0001")));
            }
        }
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        Class<?> type = load(owner);
        Field field = ReflectionUtils.findField(type, name);
        if (opcode == Opcodes.GETFIELD) {
            reachesOutside |= isOtherBean(type) && !hasTwin.test(type);
            lastRead = name;
            if (!written.contains(name)) {
                read.add(name);
                if (field != null && Containers.isContainer(field.getType())) {
                    containersRead.add(name);
                }
            }
        } else if (opcode == Opcodes.PUTFIELD) {
            reachesOutside |= isOtherBean(type);
            written.add(name);
            if (read.contains(name)) {
                updated.add(name);
            }
        } else {
            boolean assigns = opcode == Opcodes.PUTSTATIC;
            boolean shared = assigns || (field != null && !isConstant(field));
            reachesOutside |= shared;
            readsStaticContainer |= shared && field != null && Containers.isContainer(field.getType());
            changesSharedState |= assigns || readsStaticContainer;
            writesOutsideByValue |= assigns && branches && !descriptor.equals(Type.getDescriptor(bean));
            unregisters |= assigns && descriptor.startsWith("L");
        }
    }

    private static boolean isConstant(Field field) {
        return Modifier.isFinal(field.getModifiers()) && !(Containers.isContainer(field.getType())
                && field.trySetAccessible() && Containers.isMutable(ReflectionUtils.getField(field, null)));
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        branches = true;
    }

    @Override
    public void visitLdcInsn(Object value) {
        if (value instanceof String text) {
            constants.add(text);
        }
    }
}
