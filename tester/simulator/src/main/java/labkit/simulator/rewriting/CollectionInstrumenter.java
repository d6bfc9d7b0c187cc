package labkit.simulator.rewriting;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.Set;
import labkit.simulator.rewriting.CollectionMethods.Effect;

/** Adds a call of a collection by the code under test, with the hooks before and after it. */
final class CollectionInstrumenter {

  private static final Set<String> TAKING_COLLECTIONS =
      Set.of("addAll", "putAll", "removeAll", "retainAll", "containsAll", "equals");

  private final CodeBuilder code;
  private final InvokeInstruction call;
  private final String owner;
  private final String method;
  private final int site;
  private final HookEmitter.Arguments arguments;
  private final int receiver;
  private final int size;

  /**
   * @param owner the collection that the called class is, or extends
   * @param free the first local variable that is free
   */
  CollectionInstrumenter(
      CodeBuilder code, InvokeInstruction call, String owner, int site, int free) {
    this.code = code;
    this.call = call;
    this.owner = owner;
    this.site = site;
    method = call.name().stringValue();
    arguments = new HookEmitter.Arguments(code, call.typeSymbol(), free);
    receiver = arguments.free();
    size = receiver + 1;
  }

  /** Adds the call, with the hooks around it. */
  void emit() {
    code.dup().astore(receiver);
    Effect effect = CollectionMethods.effect(owner, method);
    before(effect);
    boolean mayBeMap = CollectionMethods.mayBeConcurrentMap(owner);
    if (mayBeMap) {
      boolean onlyReads = CollectionMethods.onlyLooks(owner, method);
      HookEmitter.call(receiverAndKey(), onlyReads ? "beforeMapRead" : "beforeMapWrite");
    }
    arguments.loadAll().with(call);
    if (mayBeMap) {
      boolean runsFunction = CollectionMethods.runsFunction(method);
      HookEmitter.call(receiverAndKey(), runsFunction ? "afterMapFunction" : "afterMapCall");
    }
    after(effect);
  }

  private void before(Effect effect) {
    switch (effect) {
      case READS_ALL -> HookEmitter.call(code.aload(receiver), "readsAll", site);
      case READS_STRUCTURE -> HookEmitter.call(code.aload(receiver), "readsStructure", site);
      case CHANGES_STRUCTURE -> HookEmitter.call(code.aload(receiver), "changesStructure", site);
      case READS_ELEMENT -> HookEmitter.call(receiverAndKey(), "readsElement", site);
      case WRITES_ELEMENT -> HookEmitter.call(receiverAndKey(), "writesElement", site);
      case WRITES_VALUE -> HookEmitter.call(code.aload(receiver), "writesValue", site);
      case PUTS, MAY_CHANGE -> {
        HookEmitter.call(code.aload(receiver), "sizeOf");
        code.istore(size);
      }
      case NONE -> {}
    }
    if (TAKING_COLLECTIONS.contains(method)) {
      for (int i = 0; i < arguments.types.size(); i++) {
        if (!arguments.types.get(i).isPrimitive()) {
          HookEmitter.call(arguments.load(i), "readsAll", site);
        }
      }
    }
  }

  private void after(Effect effect) {
    if (effect == Effect.PUTS) {
      HookEmitter.call(receiverAndKey().iload(size), "mayHavePut", site);
    } else if (effect == Effect.MAY_CHANGE) {
      HookEmitter.call(code.aload(receiver).iload(size), "mayHaveChanged", site);
    }
    boolean isView = CollectionMethods.isView(owner, method);
    if (!call.typeSymbol().returnType().isPrimitive()
        && (isView || CollectionMethods.takes(owner, method))) {
      HookEmitter.call(code.dup().aload(receiver), isView ? "returnsView" : "returnsElement");
    }
  }

  /** Pushes the collection and the first argument; null if there is none or it cannot be a key. */
  private CodeBuilder receiverAndKey() {
    code.aload(receiver);
    ClassDesc type = arguments.types.isEmpty() ? ConstantDescs.CD_void : arguments.types.getFirst();
    if (!type.equals(ConstantDescs.CD_int) && !type.equals(ConstantDescs.CD_Object)) {
      return code.aconst_null();
    }
    HookEmitter.box(arguments.load(0), TypeKind.from(type));
    return code;
  }
}
