package labkit.explain.code;

import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import labkit.simulator.fields.Shape;
import labkit.simulator.fields.SolutionOutline;
import labkit.simulator.rewriting.ClassFiles;
import labkit.simulator.rewriting.MutatingCalls;

/**
 * The classes of a solution whose source the user has, read without loading them. Names are
 * internal ones, with slashes. Hooks refer to its parts by their indexes in its lists.
 */
final class Program {

  /** What the hooks report. */
  enum Detail {
    STEPS,
    STEPS_AND_VALUES,
    /** Only accesses to fields, even to constants. These hooks can also stop a debugger. */
    FIELDS
  }

  final Detail detail;
  final List<Method> methods = new ArrayList<>();
  final List<Site> sites = new ArrayList<>();
  final List<Variable> variables = new ArrayList<>();
  final List<ForeignCall> calls = new ArrayList<>();

  final Shape.Cache shapes;

  /** The classes that got no hooks, because a method would exceed the JVM's size limit. */
  final Set<String> oversizedClasses = new ConcurrentSkipListSet<>();

  private final ClassLoader loader = ClassLoader.getSystemClassLoader();
  private final Map<String, ClassModel> classes;
  private final Map<String, List<Method>> methodsBySignature = new HashMap<>();
  private final Map<String, Variable> variablesByName = new HashMap<>();
  private final Map<String, Integer> callNumbers = new HashMap<>();

  Program(SolutionOutline solution, Detail detail) {
    this.detail = detail;
    classes = solution.classes();
    shapes = new Shape.Cache(solution);
    for (ClassModel type : classes.values()) {
      for (MethodModel model : type.methods()) {
        if (model.code().isPresent()
            && !model.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME)) {
          Method method = new Method(methods.size(), type, model);
          methods.add(method);
          methodsBySignature
              .computeIfAbsent(method.name + model.methodType(), _ -> new ArrayList<>())
              .add(method);
        }
      }
    }
    for (Method method : methods) {
      if (method.shape == Method.Shape.OTHER) {
        ExpressionReader.read(this, method);
        SiteReader.read(this, method);
        ControlDependence.addGuards(method);
      }
    }
  }

  boolean isForFields() {
    return detail == Detail.FIELDS;
  }

  boolean contains(String className) {
    return classes.containsKey(className);
  }

  /** Adds the hooks if the class is the solution's, and then rewrites it for simulation. */
  byte[] instrument(String name, byte[] original, UnaryOperator<byte[]> rewriter) {
    if (contains(name)) {
      try {
        return rewriter.apply(
            StepInstrumenter.instrument(this, original, ClassFiles.parserFor(loader)));
      } catch (IllegalArgumentException _) {
        oversizedClasses.add(name);
      }
    }
    return rewriter.apply(original);
  }

  Optional<Method> find(String owner, String signature) {
    return methodsBySignature.getOrDefault(signature, List.of()).stream()
        .filter(method -> method.owner.equals(owner))
        .findFirst();
  }

  /** The methods that a call may reach, whether inherited or overriding. */
  List<Method> targetsOf(String owner, String signature) {
    boolean isExact = signature.startsWith(ConstantDescs.INIT_NAME) || owner.startsWith("java/");
    return methodsBySignature.getOrDefault(signature, List.of()).stream()
        .filter(method ->
            isExact
                ? method.owner.equals(owner)
                : withSupertypes(owner).anyMatch(method.owner::equals)
                    || withSupertypes(method.owner).anyMatch(owner::equals))
        .toList();
  }

  List<Method> targetsOf(InvokeInstruction call) {
    return targetsOf(call.owner().asInternalName(), call.name().stringValue() + call.type());
  }

  /** The field that a plain getter returns, unless that is final. */
  Optional<Variable> fieldReturnedBy(InvokeInstruction call) {
    return targetsOf(call).stream()
        .filter(it -> it.shape == Method.Shape.ACCESSOR)
        .flatMap(it -> it.model.code().orElseThrow().elementStream())
        .flatMap(it ->
            it instanceof FieldInstruction field ? variableOf(field).stream() : Stream.empty())
        .filter(it -> it.kind() == Variable.Kind.FIELD)
        .findFirst();
  }

  /** By field, the index of the argument that a constructor simply stores there. */
  Map<String, Integer> fieldsSetBy(InvokeInstruction call) {
    String owner = call.owner().asInternalName();
    List<Instruction> code =
        Optional.ofNullable(classes.get(owner))
            .or(() ->
                owner.startsWith("java/") ? Optional.empty() : ClassFiles.parse(loader, owner))
            .stream()
            .flatMap(type -> type.methods().stream())
            .filter(it ->
                it.methodName().equalsString(ConstantDescs.INIT_NAME)
                    && it.methodTypeSymbol().equals(call.typeSymbol()))
            .flatMap(it -> it.code().orElseThrow().elementStream())
            .filter(Instruction.class::isInstance)
            .map(Instruction.class::cast)
            .toList();
    Map<Integer, Integer> argumentsBySlot = new HashMap<>();
    int slot = 1;
    for (ClassDesc type : call.typeSymbol().parameterList()) {
      argumentsBySlot.put(slot, argumentsBySlot.size());
      slot += TypeKind.from(type).slotSize();
    }
    Map<String, Integer> fields = new TreeMap<>();
    for (int i = 1; i < code.size(); i++) {
      if (code.get(i) instanceof FieldInstruction field
          && field.opcode() == Opcode.PUTFIELD
          && code.get(i - 1) instanceof LoadInstruction load
          && argumentsBySlot.containsKey(load.slot())) {
        fields.put(field.name().stringValue(), argumentsBySlot.get(load.slot()));
      }
    }
    return fields;
  }

  /** The lambda's body, or the method that a reference names, if it is the solution's. */
  Optional<Method> bodyOf(InvokeDynamicInstruction lambda) {
    if (lambda.bootstrapMethod().methodName().endsWith("etafactory")
        && lambda.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc body) {
      String descriptor = body.owner().descriptorString();
      return find(
          descriptor.substring(1, descriptor.length() - 1),
          body.methodName() + body.lookupDescriptor());
    }
    return Optional.empty();
  }

  /** For a reference such as {@code data::put}, its method, if that changes the bound object. */
  Optional<String> mutatorOf(InvokeDynamicInstruction reference) {
    return reference.bootstrapMethod().methodName().endsWith("etafactory")
            && reference.typeSymbol().parameterCount() == 1
            && reference.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc method
            && bodyOf(reference).isEmpty()
            && MutatingCalls.changedOperands(loader, method.owner(), method.methodName())
                .contains(MutatingCalls.RECEIVER)
        ? Optional.of(method.methodName())
        : Optional.empty();
  }

  private Stream<String> withSupertypes(String name) {
    ClassModel type = classes.get(name);
    return type == null
        ? Stream.of(name)
        : Stream.concat(
            Stream.of(name),
            Stream.concat(type.superclass().stream(), type.interfaces().stream())
                .map(ClassEntry::asInternalName)
                .flatMap(this::withSupertypes));
  }

  /** Empty for a constant, and for a field that the solution does not declare. */
  Optional<Variable> variableOf(FieldInstruction access) {
    String name = access.name().stringValue();
    return withSupertypes(access.owner().asInternalName())
        .flatMap(owner -> Stream.ofNullable(classes.get(owner)))
        .flatMap(type -> type.fields().stream())
        .filter(field -> field.fieldName().equalsString(name))
        .findFirst()
        .filter(field -> isForFields() || !field.flags().has(AccessFlag.STATIC) || !isFinal(field))
        .map(field ->
            variable(
                field.parent().orElseThrow().thisClass().asInternalName(),
                name,
                isFinal(field) ? Variable.Kind.FINAL_FIELD : Variable.Kind.FIELD));
  }

  private static boolean isFinal(FieldModel field) {
    return field.flags().has(AccessFlag.FINAL);
  }

  private Variable variable(String owner, String name, Variable.Kind kind) {
    return variablesByName.computeIfAbsent(
        owner + "." + name,
        _ -> {
          variables.add(new Variable(variables.size(), owner, name, kind));
          return variables.getLast();
        });
  }

  /** The call's index in {@link #calls}; empty if it stays in the solution, or does not matter. */
  Optional<Integer> foreignCallNumber(InvokeInstruction call) {
    String owner = call.owner().asInternalName();
    boolean staysInSolution =
        !owner.startsWith("java/")
            && (!targetsOf(call).isEmpty() || (contains(owner) && call.isInterface()));
    if (staysInSolution || !ForeignCall.isWorthRecording(call)) {
      return Optional.empty();
    }
    return Optional.of(
        callNumbers.computeIfAbsent(
            owner + "." + call.name() + call.type(),
            _ -> {
              calls.add(ForeignCall.of(call, loader, this::typeVariable));
              return calls.size() - 1;
            }));
  }

  private Variable typeVariable(String type, Variable.Kind kind) {
    return variable(type, type.substring(type.lastIndexOf('/') + 1), kind);
  }
}
