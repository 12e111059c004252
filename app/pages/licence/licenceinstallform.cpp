#include "pages/licence/licenceinstallform.h"

#include "base/textfile.h"
#include "client/fileio.h"
#include "languages/servertexts.h"
#include "models/texts.h"
#include "models/writerequests.h"
#include "pages/licence/licencerows.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/filechoice.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"

#include <QPlainTextEdit>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr qsizetype maxLicenceTextLength = 12'000;
constexpr std::chrono::milliseconds typingPause{250};

} // namespace

LicenceInstallForm::LicenceInstallForm(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs), m_changes(licenceChangeColumns()), m_token(new QPlainTextEdit(this)),
      m_outcome(new Banner(this)), m_changesView(new RowsView(m_changes, this))
{
    m_token->setPlaceholderText(tr("Paste the token here, or drop its file on the page."));
    m_token->setAccessibleName(tr("Licence token"));
    m_token->setFixedHeight(5 * fontMetrics().lineSpacing());
    m_token->setTabChangesFocus(true);
    m_token->setWordWrapMode(QTextOption::WrapAnywhere);
    m_token->setAcceptDrops(false); // otherwise a dropped file's name would become the token
    m_changesView->setAccessibleName(tr("What the licence changes"));
    m_changesView->setWideColumn(2);
    auto *file = new QPushButton(tr("Choose fi&le…"), this);
    m_install = primary(needsPermission(changesCluster(new QPushButton(tr("&Install"), this)), u"licensing:write"_s));
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(file);
    buttons->addStretch();
    buttons->addWidget(m_install);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_token);
    layout->addWidget(m_outcome);
    layout->addWidget(m_changesView);
    layout->addStretch();
    layout->addLayout(buttons);
    m_pause.setSingleShot(true);
    m_pause.setInterval(typingPause);
    connect(&m_pause, &QTimer::timeout, this, &LicenceInstallForm::fetchPreview);
    connect(m_outcome, &Banner::actionTriggered, this, &LicenceInstallForm::fetchPreview);
    connect(m_token, &QPlainTextEdit::textChanged, this, &LicenceInstallForm::onEdited);
    connect(m_install, &QPushButton::clicked, this, &LicenceInstallForm::install);
    connect(file, &QPushButton::clicked, this,
            [this] { chooseFileToRead(this, tr("Licence file"), {}, [this](const QString &path) { readFile(path); }); });
    onEdited();
}

/// Removes whitespace, because e-mail clients wrap long lines.
QString LicenceInstallForm::token() const
{
    return m_token->toPlainText().simplified().remove(u' ');
}

void LicenceInstallForm::readFile(const QString &path)
{
    const auto bytes = readSmallFile(path);
    if (!bytes)
        return m_outcome->showMessage(State::Warning, {}, bytes.error().detail);
    const QString text = QString::fromUtf8(decodeMarked(*bytes)).trimmed();
    if (text.size() > maxLicenceTextLength)
        return m_outcome->showMessage(State::Warning, {}, tr("%1 is too large to be a licence.").arg(path));
    m_token->setPlainText(text);
}

void LicenceInstallForm::onEdited()
{
    m_install->setEnabled(false);
    m_outcome->clear();
    m_changesView->hide();
    if (!m_token->document()->isEmpty())
        m_pause.start();
}

void LicenceInstallForm::fetchPreview()
{
    const QString requested = token();
    if (requested.isEmpty())
        return;
    if (requested.size() > maxLicenceTextLength)
        return m_outcome->showMessage(State::Warning, {}, tr("This text is too long to be a licence."));
    m_client.fetch<LicencePreview>({.path = u"/api/licensing/token/preview"_s, .method = "POST", .body = jsonOf(NewLicence{requested})},
                                   this, [this, requested](const Result<LicencePreview> &preview) {
                                       if (requested == token())
                                           showPreview(preview);
                                   });
}

void LicenceInstallForm::showPreview(const Result<LicencePreview> &preview)
{
    m_changes.setRows(preview ? licenceChangeRows(*preview) : std::vector<Row>());
    m_changesView->setFixedHeight(m_changesView->sizeHint().height());
    m_changesView->setVisible(m_changes.rowCount() > 0);
    if (!preview) {
        const ErrorCode code = preview.error().code;
        m_install->setEnabled(false);
        return m_outcome->showMessage(State::Warning, {}, preview.error().detail,
                                      code == ErrorCode::InvalidInput ? QString() : tr("Try again"));
    }
    const std::optional<NextLicence> &next = preview->present.next;
    const bool isNext = next && next->jti == preview->offered.jti && preview->offered.state == "notYetValid"_L1;
    const bool isInstalled = isNext || preview->changes.empty();
    m_install->setEnabled(preview->isAccepted && !isInstalled);
    if (!preview->isAccepted)
        m_outcome->showMessage(State::Warning, tr("This licence cannot be installed."), serverText(preview->rejection));
    else if (isInstalled)
        m_outcome->showMessage(State::Ok, {}, tr("This licence is already installed."));
    else if (preview->offered.state == "notYetValid"_L1 && preview->present.state == "valid"_L1 &&
             preview->offered.nbf > preview->present.exp)
        m_outcome->showMessage(State::Warning, {},
                               tr("This becomes the next licence, but leaves a gap from %1 to %2.")
                                   .arg(exactTimeText(preview->present.exp * 1000), exactTimeText(preview->offered.nbf * 1000)));
    else if (preview->offered.state == "notYetValid"_L1)
        m_outcome->showMessage(State::Info, {},
                               tr("This becomes the next licence. It takes over once it is valid and the current one has ended."));
    else if (preview->offered.exp < preview->present.exp)
        m_outcome->showMessage(State::Warning, {}, tr("This licence expires before the current one, which it would replace on all nodes."));
    else
        m_outcome->showMessage(State::Info, {}, tr("Installing this licence makes these changes on all nodes:"));
}

void LicenceInstallForm::install()
{
    const QString sent = token();
    const ChangeJob change = startChangeJob(m_client, m_jobs, tr("Install a licence"));
    m_install->setEnabled(false);
    ApiCall call = ApiCall::submit("POST", u"/api/licensing/token"_s, jsonOf(NewLicence{sent}));
    call.ticket = change.ticket;
    m_client.send(call, this, [this, job = change.number, sent](const Result<ApiResponse> &response) {
        if (!response) {
            m_jobs.fail(job, response.error());
            return m_outcome->showMessage(State::Warning, {}, response.error().detail, tr("Check again"));
        }
        m_jobs.finish(job, tr("The licence is stored. The page shows when each node has accepted it."));
        if (sent == token())
            m_token->clear();
        Q_EMIT installed();
    });
}

} // namespace mdash::console

#include "moc_licenceinstallform.cpp"
