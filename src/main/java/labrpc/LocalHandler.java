package labrpc;

import codec.json.Json;
import codec.json.MemberHandles;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import labrpc.hooks.RemoteService;

/** A handler that runs in this process. */
final class LocalHandler extends Handler {

  private static final MethodType TYPE =
      MethodType.methodType(Object.class, Object.class, Object.class);

  private final String name;
  private final Object receiver;
  private final Class<?> argsType;
  private final Class<?> replyType;
  private final MethodHandle method;

  /** Wraps a method that {@link Handler#whyIneligible} has accepted. */
  LocalHandler(String serviceName, Object receiver, Method method) {
    name = serviceName + "." + method.getName();
    this.receiver = receiver;
    argsType = method.getParameterTypes()[0];
    replyType = method.getReturnType();
    this.method = MemberHandles.of(method, TYPE);
  }

  @Override
  String name() {
    return name;
  }

  @Override
  RemoteService.Types types() {
    return new RemoteService.Types(argsType.getName(), replyType.getName());
  }

  @Override
  void check(String callerArgsType, String callerReplyType) {
    super.check(callerArgsType, callerReplyType);
    Json.check(replyType);
  }

  /** Decodes the request, runs the handler method, and encodes the reply. */
  @Override
  byte[] handle(byte[] request) throws Exception {
    Object args = Json.decode(request, argsType);
    Object reply = invoke(args);
    if (reply == null) {
      throw new IllegalStateException(
          name + " returned null; a handler must return a " + replyType.getSimpleName());
    }
    if (reply.getClass() != replyType) {
      throw new IllegalStateException(
          name + " returned a " + reply.getClass().getName() + ", not a " + replyType.getName());
    }
    return Json.encode(reply);
  }

  private Object invoke(Object args) throws Exception {
    try {
      return (Object) method.invokeExact(receiver, args);
    } catch (Exception | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(name + " threw a bare Throwable", e);
    }
  }
}
