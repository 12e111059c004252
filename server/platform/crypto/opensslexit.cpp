#include "platform/crypto/opensslexit.h"

#include <openssl/crypto.h>

namespace mdash {

void keepOpenSslStateAtExit()
{
    OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);
}

} // namespace mdash
