#include "features/signin/settings/ldaptls.h"

#include "base/commontexts.h"
#include "base/textfile.h"
#include "base/try.h"
#include "platform/crypto/truststore.h"

#include <QScopeGuard>

#include <openssl/err.h>
#include <openssl/ssl.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// PEM from a file, or else from the setting `<key>_value`.
struct LdapPem
{
    QString key, file;
    QByteArray value;

    [[nodiscard]] tl::unexpected<Error> invalid(const UserText &problem) const
    {
        return fail(ErrorCode::InvalidInput,
                    value.isEmpty() ? withLabel(u"%1 \"%2\""_s.arg(key, file), problem) : withLabel(u"%1_value"_s.arg(key), problem));
    }

    [[nodiscard]] Result<std::shared_ptr<BIO>> open() const
    {
        Result<std::string> pem = (value.contains("-----BEGIN") ? value : QByteArray::fromBase64(value)).toStdString();
        if (value.isEmpty() && !file.isEmpty())
            pem = readTextFile(file, 4);
        if (!pem)
            return fail(ErrorCode::InvalidInput, withLabel(key, pem.error().detail));
        std::shared_ptr<BIO> bio(BIO_new(BIO_s_mem()), BIO_free);
        BIO_write(bio.get(), pem->data(), static_cast<int>(pem->size()));
        return bio;
    }

    /// Stops OpenSSL from asking for a passphrase on the terminal.
    static int noPassphrase(char *, int, int, void *) { return -1; }

    [[nodiscard]] Result<std::vector<std::shared_ptr<X509>>> certificates() const
    {
        const auto bio = TRY(open());
        std::vector<std::shared_ptr<X509>> all;
        while (X509 *certificate = PEM_read_bio_X509(bio.get(), nullptr, noPassphrase, nullptr))
            all.emplace_back(certificate, X509_free);
        if (all.empty())
            return invalid(userText("ldap.invalidCertificate", u"expected a certificate in PEM format"_s));
        return all;
    }
};

Result<void> setLdapAuthorities(SSL_CTX *context, const LdapTls &tls)
{
    const bool hasValues = !tls.authorityValues.isEmpty();
    const QStringList &sources = hasValues ? tls.authorityValues : tls.authorityFiles;
    for (const QString &source : sources) {
        const auto certificates = TRY(LdapPem{u"root_ca_cert"_s, source, hasValues ? source.toUtf8() : QByteArray()}.certificates());
        for (const auto &certificate : certificates)
            X509_STORE_add_cert(SSL_CTX_get_cert_store(context), certificate.get());
    }
    if (sources.isEmpty())
        SSL_CTX_load_verify_file(context, trustStorePath());
    // As in Grafana, the trusted certificate can be an intermediate one, or that of the server.
    X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(context), X509_V_FLAG_PARTIAL_CHAIN);
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER, nullptr);
    return {};
}

Result<void> setLdapClientCertificate(SSL_CTX *context, const LdapTls &tls)
{
    const auto chain = TRY(LdapPem{u"client_cert"_s, tls.certificateFile, tls.certificateValue.toUtf8()}.certificates());
    SSL_CTX_use_certificate(context, chain.front().get());
    for (std::size_t i = 1; i < chain.size(); ++i)
        SSL_CTX_add1_chain_cert(context, chain[i].get());
    const LdapPem source{u"client_key"_s, tls.keyFile, tls.keyValue.reveal()};
    const auto bio = TRY(source.open());
    const std::shared_ptr<EVP_PKEY> key(PEM_read_bio_PrivateKey(bio.get(), nullptr, LdapPem::noPassphrase, nullptr), EVP_PKEY_free);
    if (!key || SSL_CTX_use_PrivateKey(context, key.get()) != 1 || SSL_CTX_check_private_key(context) != 1)
        return source.invalid(userText("ldap.invalidKey", u"expected the unencrypted key of the client certificate in PEM format"_s));
    return {};
}

Result<void> setLdapTlsVersion(SSL_CTX *context, const QString &name)
{
    static const QStringList versions{u"TLS1.0"_s, u"TLS1.1"_s, u"TLS1.2"_s, u"TLS1.3"_s};
    const auto minor = versions.indexOf(name.isEmpty() ? u"TLS1.2"_s : name.toUpper());
    if (minor < 0)
        return fail(ErrorCode::InvalidInput, withLabel(u"min_tls_version"_s, userText("validation.expectedGot", u"expected %1, got %2"_s,
                                                                                      joinWithOr(versions), name)));
    SSL_CTX_set_min_proto_version(context, TLS1_VERSION + minor);
    if (TLS1_VERSION + minor < TLS1_2_VERSION)
        SSL_CTX_set_security_level(context, 0); // higher levels exclude these versions
    return {};
}

/// As in Grafana, the list does not restrict TLS 1.3.
Result<void> setLdapCiphers(SSL_CTX *context, const QStringList &ciphers)
{
    QByteArrayList known;
    for (const QString &cipher : ciphers) {
        known.append(OPENSSL_cipher_name(cipher.toUpper().toUtf8().constData()));
        if (known.back() == "(NONE)")
            return fail(
                ErrorCode::InvalidInput,
                userText("ldap.unknownCipher", u"tls_ciphers: expected the IANA name of a supported cipher suite, got \"%1\""_s, cipher));
    }
    if (!known.isEmpty() && SSL_CTX_set_cipher_list(context, known.join(':').constData()) != 1)
        SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION); // the list has no cipher of an older version
    return {};
}

} // namespace

Result<std::shared_ptr<ssl_ctx_st>> LdapTls::createContext() const
{
    const auto clearErrors = qScopeGuard([] { ERR_clear_error(); }); // the thread's database connection may use OpenSSL too
    const std::shared_ptr<SSL_CTX> context(SSL_CTX_new(TLS_client_method()), SSL_CTX_free);
    if (!context)
        return fail(ErrorCode::Internal, u"failed to create a TLS context"_s);
    TRY(setLdapTlsVersion(context.get(), minVersion));
    TRY(setLdapCiphers(context.get(), ciphers));
    if (!skipsVerification)
        TRY(setLdapAuthorities(context.get(), *this));
    if (!certificateFile.isEmpty() || !certificateValue.isEmpty())
        TRY(setLdapClientCertificate(context.get(), *this));
    return context;
}

} // namespace mdash
