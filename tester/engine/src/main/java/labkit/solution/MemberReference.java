package labkit.solution;

import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;

/** A field or method as a class file refers to it. The owner is an internal class name. */
record MemberReference(String owner, String name, String descriptor) {

  static MemberReference of(MemberRefEntry member) {
    return new MemberReference(
        member.owner().asInternalName(), member.name().stringValue(), member.type().stringValue());
  }

  static MemberReference of(String owner, MethodModel method) {
    return new MemberReference(
        owner, method.methodName().stringValue(), method.methodType().stringValue());
  }

  boolean isField() {
    return !descriptor.startsWith("(");
  }
}
