#include "platform/storage/drivers/cleartextpassword.h"

#include <mysql.h>

#include <errmsg.h>
#include <mysql/plugin_auth.h>

#include <cstdio>
#include <cstring>
#include <memory>

namespace mdash {
namespace {

/// The layout of st_mysql_client_plugin_AUTHENTICATION, whose header depends on the library's internal ones.
struct AuthenticationPlugin
{
    st_mysql_client_plugin header;
    int (*authenticate)(MYSQL_PLUGIN_VIO *, MYSQL *);
};

int sendCleartextPassword(MYSQL_PLUGIN_VIO *channel, MYSQL *mysql)
{
    const auto &options = mysql->options;
    if ((options.ssl_cipher || options.ssl_ca || options.ssl_capath) && !mysql_get_ssl_cipher(mysql)) {
        mysql->net.last_errno = CR_SSL_CONNECTION_ERROR;
        std::snprintf(mysql->net.last_error, sizeof mysql->net.last_error, "it requests a cleartext password without TLS");
        return CR_ERROR;
    }
    const char *password = mysql->passwd ? mysql->passwd : "";
    const int size = static_cast<int>(std::strlen(password)) + 1;
    return channel->write_packet(channel, reinterpret_cast<const unsigned char *>(password), size) == 0 ? CR_OK : CR_ERROR;
}

bool registerCleartextPlugin()
{
    constexpr int authenticationType = 2;
    static AuthenticationPlugin plugin{{authenticationType, 0x0100, "mysql_clear_password"}, sendCleartextPassword};
    const std::unique_ptr<MYSQL, decltype(&mysql_close)> handle(mysql_init(nullptr), mysql_close);
    return handle && mysql_client_register_plugin(handle.get(), &plugin.header);
}

} // namespace

bool guardCleartextPasswords()
{
    static const bool isGuarded = registerCleartextPlugin();
    return isGuarded;
}

} // namespace mdash
