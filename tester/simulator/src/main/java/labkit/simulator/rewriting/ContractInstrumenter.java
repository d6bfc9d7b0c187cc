package labkit.simulator.rewriting;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.util.Optional;
import labkit.simulator.hooks.ContractMethod;

/** Reports the arguments and the result of a user's method that implements a contract. */
record ContractInstrumenter(ContractMethod method) implements CodeTransform {

  private static final ClassDesc CONTRACT_METHOD =
      ContractMethod.class.describeConstable().orElseThrow();

  static Optional<ContractInstrumenter> of(RewrittenClass type, MethodModel model) {
    for (ContractMethod method : ContractMethod.values()) {
      if (model.methodName().equalsString(method.method)
          && model.methodType().equalsString(method.descriptor)
          && !type.isKit()
          && type.classes().isSubtype(type.name(), method.contract)) {
        return Optional.of(new ContractInstrumenter(method));
      }
    }
    return Optional.empty();
  }

  void emitPrologue(CodeBuilder code) {
    switch (method) {
      case RAFT_SNAPSHOT -> code.iload(1).aload(2);
      case SERVICE_SNAPSHOT -> code.iconst_0().aconst_null();
      default -> code.iconst_0().aload(1);
    }
    emitHook(code, "onContractCall");
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    if (element instanceof ReturnInstruction exit) {
      emitHook(
          exit.typeKind() == TypeKind.VOID ? code.aconst_null() : code.dup(), "onContractReturn");
    }
    code.with(element);
  }

  private void emitHook(CodeBuilder code, String hook) {
    HookEmitter.call(code.getstatic(CONTRACT_METHOD, method.name(), CONTRACT_METHOD), hook);
  }
}
