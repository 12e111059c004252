#include "features/signin/ldap/ldapconnection.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/signin/ldap/ldapidentifiers.h"

#include <QScopeGuard>

#include <ldap.h>
#include <openldap.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr auto missingLdapBaseId = "ldap.noSuchObject"_L1;

QByteArray bytesOfBerval(const berval &value)
{
    return {value.bv_val, static_cast<qsizetype>(value.bv_len)};
}

berval bervalOf(const QByteArray &bytes)
{
    return {static_cast<ber_len_t>(bytes.size()), const_cast<char *>(bytes.constData())};
}

int decodeLdapEntry(LDAP *handle, LDAPMessage *message, LdapEntry &entry)
{
    BerElement *cursor = nullptr;
    berval name{};
    int code = ldap_get_dn_ber(handle, message, &cursor, &name);
    entry.dn = QString::fromUtf8(bytesOfBerval(name));
    while (code == LDAP_SUCCESS && name.bv_val) {
        berval *values = nullptr;
        code = ldap_get_attribute_ber(handle, message, cursor, &name, &values);
        const QString attribute = QString::fromUtf8(bytesOfBerval(name));
        for (const berval *value = values; value && value->bv_val; ++value)
            entry.attributes[attribute].append(ldapValueText(attribute, bytesOfBerval(*value)));
        ber_memfree(values);
    }
    ber_free(cursor, 0);
    return code;
}

/// The cookie is empty after the last page.
int decodeLdapPageCookie(LDAP *handle, LDAPMessage *response, QByteArray &cookie)
{
    LDAPControl **controls = nullptr;
    berval next{};
    ber_int_t estimate = 0;
    int code = ldap_parse_result(handle, response, nullptr, nullptr, nullptr, nullptr, &controls, 0);
    if (LDAPControl *page = ldap_control_find(LDAP_CONTROL_PAGEDRESULTS, controls, nullptr))
        code = ldap_parse_pageresponse_control(handle, page, &estimate, &next);
    cookie = bytesOfBerval(next);
    ber_memfree(next.bv_val);
    ldap_controls_free(controls);
    return code;
}

} // namespace

/// The callbacks through which libldap uses the socket.
struct LdapConnection::Transport
{
    static int setUp(Sockbuf_IO_Desc *layer, void *connection)
    {
        layer->sbiod_pvt = connection;
        return 0;
    }

    /// Claims that data is always ready, so that libldap never waits by itself.
    static int control(Sockbuf_IO_Desc *, int option, void *) { return option == LBER_SB_OPT_DATA_READY ? 1 : 0; }

    template<auto direction>
    static ber_slen_t transfer(Sockbuf_IO_Desc *layer, void *data, ber_len_t size)
    {
        auto &connection = *static_cast<LdapConnection *>(layer->sbiod_pvt);
        if (connection.m_socketError.isEmpty()) {
            const Result<int> count = (connection.m_socket.*direction)(data, static_cast<int>(size));
            if (count)
                return *count;
            connection.m_socketError = count.error().detail;
        }
        errno = EIO;
        return -1;
    }
};

struct LdapConnection::Query
{
    QString base;
    int scope;
    QString filter;
    QStringList attributes;
    QByteArray cookie;
    std::vector<LdapEntry> entries;

    [[nodiscard]] UserText description() const { return userText("ldap.search", u"search for %1 in \"%2\""_s, filter, base); }
};

LdapConnection::~LdapConnection()
{
    if (m_handle)
        ldap_unbind_ext(m_handle, nullptr, nullptr);
}

Result<void> LdapConnection::attach()
{
    static Sockbuf_IO callbacks{
        Transport::setUp, nullptr, Transport::control, Transport::transfer<&LdapSocket::read>, Transport::transfer<&LdapSocket::write>,
        nullptr};
    // The first call initialises the library, which only one thread may do.
    static const int initialised = ldap_set_option(nullptr, LDAP_OPT_REFERRALS, LDAP_OPT_OFF);
    TRY(check(initialised, u"libldap"_s));
    TRY(check(ldap_init_fd(m_socket.descriptor(), LDAP_PROTO_EXT, nullptr, &m_handle), u"libldap"_s));
    Sockbuf *buffer = nullptr;
    ber_len_t maxMessage = LdapSocket::maxResponseMebibytes << 20;
    ldap_get_option(m_handle, LDAP_OPT_SOCKBUF, &buffer);
    ber_sockbuf_add_io(buffer, &callbacks, LBER_SBIOD_LEVEL_PROVIDER, this);
    ber_sockbuf_ctrl(buffer, LBER_SB_OPT_SET_MAX_INCOMING, &maxMessage);
    const int version = LDAP_VERSION3, aliases = LDAP_DEREF_NEVER;
    ldap_set_option(m_handle, LDAP_OPT_PROTOCOL_VERSION, &version);
    ldap_set_option(m_handle, LDAP_OPT_DEREF, &aliases);
    return {};
}

Result<void> LdapConnection::open(const QString &host)
{
    TRY(m_socket.connect(host, m_server.port));
    TRY(attach());
    if (m_server.tls.mode == LdapTls::Mode::StartTls) {
        m_socket.beginOperation();
        TRY(check(ldap_extended_operation_s(m_handle, LDAP_EXOP_START_TLS, nullptr, nullptr, nullptr, nullptr, nullptr), u"StartTLS"_s));
    }
    if (m_server.tls.mode != LdapTls::Mode::Off)
        TRY(m_socket.encrypt(host, m_server.tls));
    const bool isAnonymous = m_server.bindPassword.isEmpty();
    const QString dn = isAnonymous ? QString() : m_server.bindDn;
    const int code = sendBind(dn, m_server.bindPassword);
    if (isAnonymous && !LDAP_API_ERROR(code))
        return {}; // the server responds, and may allow what follows even if it refuses anonymous binds
    return check(code, userText("ldap.bind", u"bind as \"%1\""_s, dn));
}

int LdapConnection::sendBind(const QString &dn, const Secret &password)
{
    m_socket.beginOperation();
    berval credentials = bervalOf(password.reveal());
    return ldap_sasl_bind_s(m_handle, dn.toUtf8().constData(), LDAP_SASL_SIMPLE, &credentials, nullptr, nullptr, nullptr);
}

Result<bool> LdapConnection::bind(const QString &dn, const Secret &password)
{
    // Servers may treat each of these as an anonymous bind, which succeeds.
    if (dn.isEmpty() || password.isEmpty() || password.reveal().contains('\0'))
        return false;
    // Servers differ in how they report unknown, locked and expired accounts.
    static constexpr int rejections[] = {LDAP_INVALID_CREDENTIALS,  LDAP_INAPPROPRIATE_AUTH,   LDAP_INSUFFICIENT_ACCESS,
                                         LDAP_CONSTRAINT_VIOLATION, LDAP_UNWILLING_TO_PERFORM, LDAP_NO_SUCH_OBJECT,
                                         LDAP_INVALID_DN_SYNTAX};
    const int code = sendBind(dn, password);
    if (std::ranges::count(rejections, code) > 0)
        return false;
    TRY(check(code, userText("ldap.bind", u"bind as \"%1\""_s, dn)));
    return true;
}

int LdapConnection::fetchPage(Query &query)
{
    constexpr int entriesPerPage = 500;
    QByteArrayList wanted{LDAP_NO_ATTRS}; // an empty list would request all attributes
    for (const QString &name : std::as_const(query.attributes)) {
        if (!name.isEmpty())
            wanted.append(name.toUtf8());
    }
    std::vector<char *> pointers(wanted.size() + 1);
    std::ranges::transform(wanted, pointers.begin(), [](QByteArray &name) { return name.data(); });

    LDAPControl *controls[2] = {};
    LDAPMessage *response = nullptr;
    const auto release = qScopeGuard([&] {
        ldap_control_free(controls[0]);
        ldap_msgfree(response);
    });
    berval cookie = bervalOf(query.cookie);
    if (query.scope == LDAP_SCOPE_SUBTREE)
        ldap_create_page_control(m_handle, entriesPerPage, &cookie, 0, controls);
    int code = ldap_search_ext_s(m_handle, query.base.toUtf8().constData(), query.scope, query.filter.toUtf8().constData(), pointers.data(),
                                 0, controls, nullptr, nullptr, LDAP_NO_LIMIT, &response);
    if (code != LDAP_SUCCESS || !response)
        return code == LDAP_SUCCESS ? LDAP_DECODING_ERROR : code;
    for (LDAPMessage *entry = ldap_first_entry(m_handle, response); entry && code == LDAP_SUCCESS; entry = ldap_next_entry(m_handle, entry))
        code = decodeLdapEntry(m_handle, entry, query.entries.emplace_back());
    return code == LDAP_SUCCESS ? decodeLdapPageCookie(m_handle, response, query.cookie) : code;
}

/// Active Directory returns a long attribute in parts, from "memberOf;range=0-1499" to a name that ends with "-*".
Result<void> LdapConnection::fetchRemainingValues(LdapEntry &entry)
{
    for (QString part : entry.attributes.keys().filter(u";range="_s, Qt::CaseInsensitive)) {
        const QString name = part.section(u';', 0, 0);
        QStringList values = entry.attributes.take(part);
        while (!part.endsWith(u'*')) {
            const QString next = u"%1;range=%2-"_s.arg(name, QString::number(part.section(u'-', -1).toUInt() + 1ULL));
            Query query{entry.dn, LDAP_SCOPE_BASE, u"(objectClass=*)"_s, {next + u'*'}};
            TRY(check(fetchPage(query), query.description()));
            part = query.entries.empty() ? QString() : query.entries.front().attributes.keys().filter(next, Qt::CaseInsensitive).value(0);
            if (part.isEmpty())
                return fail(
                    ErrorCode::Unprocessable,
                    userText("ldap.partialGroups", u"the server returned only some groups of \"%1\". Set group_search_filter"_s, entry.dn));
            values += query.entries.front().attributes.value(part);
        }
        entry.attributes[name] += values;
    }
    return {};
}

Result<std::vector<LdapEntry>> LdapConnection::search(const QString &base, const QString &filter, const QStringList &attributes)
{
    m_socket.beginOperation();
    Query query{base, LDAP_SCOPE_SUBTREE, filter, attributes};
    do {
        TRY(check(fetchPage(query), query.description()));
    } while (!query.cookie.isEmpty());
    for (LdapEntry &entry : query.entries)
        TRY(fetchRemainingValues(entry));
    return std::move(query.entries);
}

Result<std::optional<LdapEntry>> LdapConnection::read(const QString &dn, const QString &filter, const QStringList &attributes)
{
    m_socket.beginOperation();
    Query query{dn, LDAP_SCOPE_BASE, filter, attributes};
    const int code = fetchPage(query);
    if (code != LDAP_NO_SUCH_OBJECT && code != LDAP_REFERRAL && code != LDAP_INVALID_DN_SYNTAX)
        TRY(check(code, query.description()));
    for (LdapEntry &entry : query.entries)
        TRY(fetchRemainingValues(entry));
    return query.entries.empty() ? std::nullopt : std::optional(query.entries.front());
}

Result<void> LdapConnection::check(int code, const UserText &operation) const
{
    if (!m_socketError.isEmpty())
        return fail(ErrorCode::BadGateway, m_socketError);
    if (code == LDAP_SUCCESS)
        return {};
    if (code == LDAP_SERVER_DOWN || code == LDAP_DECODING_ERROR)
        return fail(ErrorCode::BadGateway, userText("ldap.invalidResponse", u"the response is not valid LDAP. Check port and use_ssl"_s));
    const bool isOfHost = code == LDAP_BUSY || code == LDAP_UNAVAILABLE || code == LDAP_PROTOCOL_ERROR;
    return fail(isOfHost ? ErrorCode::BadGateway : ErrorCode::Unprocessable, withLabel(operation, QString::fromUtf8(ldap_err2string(code))),
                code == LDAP_NO_SUCH_OBJECT ? missingLdapBaseId : QString());
}

bool isMissingLdapBase(const Error &error)
{
    return error.messageId == missingLdapBaseId;
}

} // namespace mdash
