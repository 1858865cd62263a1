package com.example.shop.orders;

/** The interface that consumers call. */
public interface OrderQueryFacadeService {

    String providerName();
}
