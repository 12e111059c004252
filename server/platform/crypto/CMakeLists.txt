find_package(OpenSSL 3 REQUIRED COMPONENTS Crypto)
find_package(PkgConfig REQUIRED)
pkg_check_modules(ARGON2 REQUIRED IMPORTED_TARGET libargon2)

mdash_add_library(mdash_crypto
    SOURCES argon2hash.cpp digest.cpp ed25519.cpp grafanacrypto.cpp keyring.cpp opensslexit.cpp passwordhasher.cpp random.cpp
        sealedsecret.cpp secretbox.cpp truststore.cpp
    LINKS mdash_base Qt6::Core
    PRIVATE_LINKS OpenSSL::Crypto PkgConfig::ARGON2)
