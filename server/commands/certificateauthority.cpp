#include "commands/certificateauthority.h"

#include <QHostAddress>
#include <QRandomGenerator>

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using Extensions = std::vector<std::pair<int, QByteArray>>;

struct OpenedPem
{
    std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key{nullptr, EVP_PKEY_free};
    std::unique_ptr<X509, decltype(&X509_free)> certificate{nullptr, X509_free};
};

OpenedPem openPem(const QByteArray &pem)
{
    const std::unique_ptr<BIO, decltype(&BIO_free)> text(BIO_new_mem_buf(pem.constData(), -1), BIO_free);
    OpenedPem found;
    found.key.reset(PEM_read_bio_PrivateKey(text.get(), nullptr, nullptr, nullptr));
    found.certificate.reset(PEM_read_bio_X509(text.get(), nullptr, nullptr, nullptr));
    return found;
}

KeyAndCertificate pemOf(const OpenedPem &opened)
{
    const auto written = [](const std::function<int(BIO *)> &write) {
        const std::unique_ptr<BIO, decltype(&BIO_free)> text(BIO_new(BIO_s_mem()), BIO_free);
        char *bytes = nullptr;
        const long size = write(text.get()) == 1 ? BIO_get_mem_data(text.get(), &bytes) : 0;
        return QByteArray(bytes, size);
    };
    return {written([&](BIO *to) { return PEM_write_bio_PrivateKey(to, opened.key.get(), nullptr, nullptr, 0, nullptr, nullptr); }),
            written([&](BIO *to) { return PEM_write_bio_X509(to, opened.certificate.get()); })};
}

/// Without an @p issuer, it signs itself. Python 3.13 requires the key identifiers.
Result<KeyAndCertificate> newCertificate(const QByteArray &name, int years, Extensions extensions, const OpenedPem *issuer)
{
    OpenedPem made;
    made.key.reset(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"));
    made.certificate.reset(X509_new());
    X509 *const certificate = made.certificate.get();
    const OpenedPem &signer = issuer ? *issuer : made;
    bool isMade = made.key && certificate && X509_set_version(certificate, X509_VERSION_3) &&
                  ASN1_INTEGER_set_uint64(X509_get_serialNumber(certificate), QRandomGenerator::system()->generate64()) &&
                  X509_time_adj_ex(X509_getm_notBefore(certificate), -1, 0, nullptr) &&
                  X509_time_adj_ex(X509_getm_notAfter(certificate), years * 365, 0, nullptr) &&
                  X509_NAME_add_entry_by_NID(X509_get_subject_name(certificate), NID_commonName, MBSTRING_UTF8,
                                             reinterpret_cast<const unsigned char *>(name.constData()), -1, -1, 0) &&
                  X509_set_issuer_name(certificate, X509_get_subject_name(signer.certificate.get())) &&
                  X509_set_pubkey(certificate, made.key.get());
    X509V3_CTX context{};
    X509V3_set_ctx(&context, signer.certificate.get(), certificate, nullptr, nullptr, 0);
    extensions.insert(extensions.end(), {{NID_subject_key_identifier, "hash"}, {NID_authority_key_identifier, "keyid:always"}});
    for (const auto &[id, value] : extensions) {
        X509_EXTENSION *const extension = isMade ? X509V3_EXT_conf_nid(nullptr, &context, id, value.constData()) : nullptr;
        isMade = extension && X509_add_ext(certificate, extension, -1);
        X509_EXTENSION_free(extension);
    }
    if (!isMade || X509_sign(certificate, signer.key.get(), EVP_sha256()) == 0)
        return fail(ErrorCode::Internal, u"cannot issue the certificate of %1: %2"_s.arg(
                                             QString::fromUtf8(name), QString::fromUtf8(ERR_reason_error_string(ERR_get_error()))));
    return pemOf(made);
}

} // namespace

Result<KeyAndCertificate> certificateAuthorityOf(const QByteArray &pem)
{
    if (pem.isEmpty())
        return newCertificate("Metrics Dashboard database CA", 30,
                              {{NID_basic_constraints, "critical,CA:TRUE,pathlen:0"}, {NID_key_usage, "critical,keyCertSign"}}, nullptr);
    const OpenedPem found = openPem(pem);
    if (!found.key || !found.certificate || X509_check_private_key(found.certificate.get(), found.key.get()) != 1)
        return fail(ErrorCode::InvalidInput, u"expected a PEM private key, followed by its certificate"_s);
    return pemOf(found);
}

Result<KeyAndCertificate> issueCertificate(const KeyAndCertificate &authority, const QStringList &hosts)
{
    QByteArrayList names;
    for (const QString &host : hosts)
        names.append((QHostAddress(host).isNull() ? "DNS:" : "IP:") + host.toUtf8());
    const OpenedPem issuer = openPem(authority.key + authority.certificate);
    return newCertificate(hosts.value(0).toUtf8(), 10,
                          {{NID_basic_constraints, "critical,CA:FALSE"},
                           {NID_key_usage, "critical,digitalSignature"},
                           {NID_ext_key_usage, "serverAuth,clientAuth"},
                           {NID_subject_alt_name, names.join(',')}},
                          &issuer);
}

} // namespace mdash
