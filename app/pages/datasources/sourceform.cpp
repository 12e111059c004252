#include "pages/datasources/sourceform.h"

#include "api/sourcetest.h"
#include "base/utf8.h"
#include "languages/servertexts.h"
#include "models/writerequests.h"
#include "pages/datasources/sourcefields.h"
#include "panels/sourcetypes/sourceorigins.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/discardprompt.h"
#include "widgets/formcheck.h"
#include "widgets/page.h"

#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QUuid>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

WriteRequest sourceRequest(const JsonTree &source)
{
    const QString path = dataSourcePath(fromUtf8(source["uid"].text()));
    const bool isNew = !source.has("version");
    const auto isDone = [source, isNew](const ApiResponse &response) {
        const auto document = JsonDocument::parse(response.body.toStdString());
        const JsonTree stored = document ? JsonTree(document->root()) : JsonTree();
        const auto isEqual = [&](const char *name) { return stored[name] == source[name]; };
        return isNew ||
               (stored["version"].integer() == source["version"].integer() + 1 &&
                std::ranges::all_of(std::array{"name", "url", "user", "database", "isDefault", "basicAuthUser", "jsonData"}, isEqual));
    };
    return {.call = ApiCall::submit(isNew ? "POST" : "PUT", isNew ? u"/api/datasources"_s : path, source.json()),
            .existenceCheck = ExistenceCheck{path, isDone, ExistenceCheck::IfExists::Impossible}};
}

} // namespace

SourceForm::SourceForm(ClusterClient &client, Jobs &jobs, const SourceKinds &kinds, QWidget *parent)
    : Card(tr("Data source"), parent), m_client(client), m_jobs(jobs), m_kinds(kinds), m_banner(new Banner(this)),
      m_type(new QComboBox(this)), m_area(new QScrollArea(this)), m_test(changesCluster(new QPushButton(tr("Test"), this))),
      m_cancel(new QPushButton(tr("Cancel"), this)), m_save(changesCluster(new QPushButton(tr("Save and test"), this))),
      m_check(new FormCheck(*m_save, [this] { return m_fields ? problemOf(m_fields->appliedTo(m_base)) : QString(); }))
{
    m_type->setAccessibleName(tr("Type"));
    m_area->setWidgetResizable(true);
    m_area->setFocusPolicy(Qt::NoFocus);
    m_area->setFrameShape(NoFrame);
    m_area->setBackgroundRole(QPalette::Base);
    body().addWidget(m_type);
    body().addWidget(m_area, 1);
    body().addWidget(m_banner);
    body().addWidget(m_check->hint());
    QHBoxLayout *buttons = buttonRow(m_save, m_cancel);
    buttons->insertWidget(0, m_test);
    body().addLayout(buttons);
    submitByKeys(*this, *m_save);
    connect(m_type, &QComboBox::activated, this, [this] {
        m_base.set("type", m_type->currentData().toString().toStdString());
        showFields();
    });
    connect(m_test, &QPushButton::clicked, this, &SourceForm::test);
    connect(m_save, &QPushButton::clicked, this, &SourceForm::save);
    connect(m_banner, &Banner::actionTriggered, this, [this] {
        m_base = m_theirs;
        save();
    });
    connect(m_cancel, &QPushButton::clicked, this, [this] {
        if (!confirmDiscard(*this, unsavedDraft()))
            return;
        forget();
        Q_EMIT closed();
    });
}

void SourceForm::forget()
{
    m_requests.restart();
    delete std::exchange(m_fields, nullptr);
    m_type->clear();
    m_banner->clear();
}

void SourceForm::open(const QString &uid)
{
    if (m_fields && (m_fields->isChanged() || !m_cancel->isEnabled()))
        return m_banner->showMessage(State::Info, {}, tr("Save or cancel the open draft first."));
    forget();
    m_type->setEnabled(uid.isEmpty());
    m_test->setVisible(!uid.isEmpty()); // the server tests only changes to a stored data source
    if (uid.isEmpty()) {
        for (const SourceType &type : m_kinds.all()) {
            if (type.position > 0)
                m_type->addItem(type.title, fromUtf8(type.id));
        }
        const std::string fresh = QUuid::createUuid().toString(QUuid::Id128).left(14).toStdString();
        m_base = JsonTree::object({{"uid", fresh}, {"access", "proxy"}, {"type", m_type->currentData().toString().toStdString()}});
        showFields();
        return m_type->setFocus();
    }
    read(uid, [this](const Result<JsonTree> &stored) {
        if (!stored)
            return m_banner->showMessage(State::Down, {}, stored.error().detail);
        m_base = *stored;
        m_type->addItem(m_kinds.of(fromUtf8(m_base["type"].text())).title);
        showFields();
        m_fields->setFocus();
    });
}

void SourceForm::read(const QString &uid, const std::function<void(const Result<JsonTree> &)> &done)
{
    m_client.send({.path = dataSourcePath(uid)}, m_requests.context(), [done](const Result<ApiResponse> &response) {
        done(response.and_then([](const ApiResponse &good) { return JsonDocument::parse(good.body.toStdString()); })
                 .map([](const JsonDocument &document) { return JsonTree(document.root()); }));
    });
}

void SourceForm::showFields()
{
    auto *fields = new SourceFields(m_base, m_kinds.of(fromUtf8(m_base["type"].text())), this);
    if (m_fields)
        fields->inherit(*m_fields);
    m_fields = fields;
    m_area->setWidget(fields);
    m_check->watch(*fields);
    m_check->run();
    QWidget *before = m_type;
    for (QWidget *each : fields->findChildren<QWidget *>(Qt::FindDirectChildrenOnly)) {
        if (each->focusPolicy() != Qt::NoFocus)
            setTabOrder(std::exchange(before, each), each);
    }
}

void SourceForm::setBusy(bool isBusy)
{
    if (isBusy)
        setFocus(); // disabling the focused field would move the focus out of the form
    for (QWidget *part : std::initializer_list<QWidget *>{m_area, m_test, m_cancel, m_save})
        part->setEnabled(!isBusy);
    m_type->setEnabled(!isBusy && !m_base.has("version"));
    if (!isBusy && hasFocus())
        m_save->setFocus();
}

QStringList SourceForm::unsavedDraft() const
{
    if (!m_fields || !m_fields->isChanged())
        return {};
    return {tr("Data source %1").arg(fromUtf8(m_fields->appliedTo(m_base)["name"].text())).trimmed()};
}

/// A data source that was stored without a URL can still be saved without one.
QString SourceForm::problemOf(const JsonTree &source) const
{
    if (source["name"].text().empty())
        return tr("Enter a name.");
    const SourceType type = m_kinds.of(fromUtf8(source["type"].text()));
    const bool needsUrl = type.connection != SourceConnection::None && type.connection != SourceConnection::Own && !type.isUrlOptional;
    if (needsUrl && source["url"].text().empty() && (!m_base.has("version") || m_base["url"].truthy()))
        return tr("Enter the URL, such as %1.").arg(type.urlExample);
    const auto addressesOf = [](const JsonTree &each) { return SourceAddresses{fromUtf8(each["url"].text()), each["jsonData"].json()}; };
    if (!hasNewOrigin(addressesOf(source), addressesOf(m_base)))
        return {};
    for (const auto &[name, isStored] : m_base["secureJsonFields"].members()) {
        if (isStored.truthy() && !source["secureJsonData"].has(name))
            return tr("The address has changed. Enter %1 again, so that it goes only where you intend.").arg(fromUtf8(name));
    }
    return {};
}

void SourceForm::test()
{
    if (!m_fields || !m_check->run())
        return;
    const QString path = dataSourcePath(fromUtf8(m_base["uid"].text())) + u"/test"_s;
    m_banner->showMessage(State::Info, {}, tr("Testing…"));
    m_requests.restart();
    m_client.fetch<SourceTest>(ApiCall::submit("POST", path, m_fields->appliedTo(m_base).json()), m_requests.context(),
                               [this](const Result<SourceTest> &result) {
                                   const bool works = result && result->status == "OK"_L1;
                                   m_banner->showMessage(works ? State::Ok : State::Down, works ? tr("Test passed.") : tr("Test failed."),
                                                         serverText(result ? result->message : result.error().detail));
                               });
}

void SourceForm::save()
{
    if (!m_fields || !m_check->run())
        return;
    const JsonTree source = m_fields->appliedTo(m_base);
    const QString name = fromUtf8(source["name"].text()), uid = fromUtf8(source["uid"].text());
    m_requests.restart(); // the result of a running test would replace the save's
    m_banner->showMessage(State::Info, {}, tr("Saving…"));
    setBusy(true);
    const ChangeJob change = startChangeJob(m_client, m_jobs, tr("Save %1").arg(name));
    WriteRequest request = sourceRequest(source);
    request.call.ticket = change.ticket;
    sendIdempotent(m_client, this, request, [this, job = change.number, uid](const Result<void> &result) {
        setBusy(false);
        if (!result) {
            Error error = result.error();
            if (error.code == ErrorCode::Conflict) // the form says what to do, so the window need not
                error.messageId = ClusterClient::notSent;
            m_jobs.fail(job, error);
            return reject(result.error());
        }
        m_jobs.finish(job);
        forget();
        Q_EMIT closed();
        Q_EMIT saved(uid);
    });
}

void SourceForm::reject(const Error &error)
{
    m_banner->showMessage(State::Down, {}, error.detail);
    if (error.code != ErrorCode::Conflict)
        return;
    read(fromUtf8(m_base["uid"].text()), [this](const Result<JsonTree> &stored) {
        if (!stored || (*stored)["version"] == m_base["version"])
            return;
        m_theirs = *stored;
        m_banner->showMessage(State::Warning, {},
                              tr("Someone else changed it in the meantime. Saving again sets only the fields that you changed."),
                              tr("Save again"));
    });
}

} // namespace mdash::console

#include "moc_sourceform.cpp"
