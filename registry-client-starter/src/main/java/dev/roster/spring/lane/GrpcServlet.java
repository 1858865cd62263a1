package dev.roster.spring.lane;

import jakarta.servlet.http.HttpServletRequest;

/** Recognizes the calls that Spring gRPC serves on the web port. The starter handles those inside gRPC, not in its filters. */
public final class GrpcServlet {
    private GrpcServlet() {}

    /**
     * Checks the servlet too, since any client can send the content type to a controller. For the starter's own use.
     */
    public static boolean serves(HttpServletRequest request) {
        String type = request.getContentType();
        return type != null && type.startsWith("application/grpc")
                && String.valueOf(request.getHttpServletMapping().getServletName()).startsWith("grpcServlet");
    }
}
