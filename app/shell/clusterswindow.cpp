#include "shell/clusterswindow.h"

#include "shell/profileform.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/card.h"
#include "widgets/filechoice.h"
#include "widgets/icons.h"
#include "widgets/placement.h"
#include "widgets/rowsview.h"

#include <QApplication>
#include <QBoxLayout>
#include <QPushButton>
#include <QScrollArea>
#include <QShortcut>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

namespace {

QWidget *centredAndScrolling(QWidget *card)
{
    auto *area = new QScrollArea(card->parentWidget());
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidgetResizable(true);
    area->setWidget(new QWidget);
    auto *grid = new QGridLayout(area->widget());
    grid->setContentsMargins({});
    grid->setSpacing(0);
    grid->addWidget(card, 1, 1);
    grid->setRowStretch(0, 1);
    grid->setRowStretch(2, 2);
    grid->setColumnStretch(0, 1);
    grid->setColumnStretch(1, 100);
    grid->setColumnStretch(2, 1);
    return area;
}

} // namespace

ClustersWindow::ClustersWindow(ProfileStore &store, Keychain &keychain)
    : m_store(store), m_keychain(keychain), m_profiles(profileColumns()), m_steps(stepColumns()), m_alarm(new Banner(this)),
      m_note(new Banner(this)), m_list(new RowsView(m_profiles, this)), m_stepsView(new RowsView(m_steps, this)),
      m_form(new ProfileForm(this)), m_title(new Heading({}, this, Heading::Level::Page))
{
    setWindowTitle(tr("Clusters – Metrics Dashboard Console"));
    auto *sides = new QHBoxLayout;
    sides->setSpacing(14);
    sides->addWidget(createList(), 1);
    sides->addWidget(createEditor(), 1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(14, 14, 14, 14);
    layout->addWidget(m_alarm);
    layout->addLayout(sides, 1);
    resizeWithinScreen(*this, {store.all().empty() ? 760 : 1200, 710});
    connect(new QShortcut(QKeySequence::Quit, this), &QShortcut::activated, this, &QApplication::quit);
    connect(&store, &ProfileStore::changed, this, &ClustersWindow::list);
    connect(&keychain, &Keychain::failed, this, [this](const QString &, const QString &message) { showError(message); });
    connect(m_list, &RowsView::selectionMoved, this, [this] { edit(m_list->selectedKeys().value(0)); });
    connect(m_list, &RowsView::activated, this, &ClustersWindow::open);
    connect(m_form, &ProfileForm::submitted, this, &ClustersWindow::open);
    connect(m_note, &Banner::actionTriggered, this, &ClustersWindow::remove);
    list();
    m_list->setCurrentIndex(m_list->rows().index(0, 0));
    store.all().empty() ? m_form->setFocus() : m_list->setFocus();
    if (!store.problem().isEmpty())
        showError(store.problem());
}

QPushButton *ClustersWindow::addButton(QBoxLayout &row, const QString &name, const QString &text, std::function<void()> run)
{
    auto *button = new QPushButton(text, this);
    button->setObjectName(name);
    connect(button, &QPushButton::clicked, this, std::move(run));
    row.addWidget(button);
    return button;
}

void ClustersWindow::chooseImport()
{
    chooseFileToRead(this, tr("Import profiles"), tr("Profiles (*.json)"), [this](const QString &path) { importFrom(path); });
}

QWidget *ClustersWindow::createList()
{
    m_list->setSelectionMode(QAbstractItemView::SingleSelection);
    m_list->setWideColumn(0);
    m_list->setAccessibleName(tr("Clusters"));
    auto *buttons = new QHBoxLayout;
    addButton(*buttons, u"new"_s, tr("New"), [this] {
        m_list->clearSelection();
        m_form->setFocus();
    });
    destructive(addButton(*buttons, u"remove"_s, tr("Re&move…"), [this] { confirmRemove(); }));
    buttons->addStretch();
    addButton(*buttons, u"import"_s, tr("&Import…"), [this] { chooseImport(); });
    addButton(*buttons, u"export"_s, tr("E&xport…"), [this] {
        chooseFileToWrite(this, tr("Export profiles"), u"clusters.json"_s, [this](const QString &path) { exportTo(path); });
    });
    auto *side = new QWidget(this);
    auto *layout = new QVBoxLayout(side);
    layout->setContentsMargins({});
    layout->setSpacing(10);
    layout->addWidget(new Heading(tr("Clusters"), this, Heading::Level::Page));
    layout->addWidget(m_list, 1);
    layout->addLayout(buttons);
    return side;
}

QWidget *ClustersWindow::createEditor()
{
    m_stepsView->setWideColumn(3);
    m_stepsView->setAccessibleName(tr("Test steps"));
    m_stepsView->setMinimumHeight(220);
    m_stepsView->hide();
    auto *buttons = new QHBoxLayout;
    addButton(*buttons, u"test"_s, tr("&Test"), [this] { test(); });
    m_firstImport = addButton(*buttons, u"first-import"_s, tr("Import…"), [this] { chooseImport(); });
    buttons->addStretch();
    addButton(*buttons, u"save"_s, tr("&Save"), [this] {
        if (save())
            m_note->showMessage(State::Ok, tr("Saved."), tr("An open window keeps its settings until you close it."));
    });
    primary(addButton(*buttons, u"open"_s, tr("C&onnect"), [this] { open(); }));
    auto *browserRow = new QHBoxLayout;
    addButton(*browserRow, u"browser"_s, tr("Sign in with a browser (SSO)"), [this] { openWithBrowser(); });
    auto *logo = new QLabel(this);
    logo->setPixmap(programIcon().pixmap(36));
    m_title->setWordWrap(true);
    auto *header = new QHBoxLayout;
    header->addWidget(logo);
    header->addWidget(m_title, 1);
    auto *card = new Card({}, this);
    card->setMaximumWidth(640);
    card->body().setContentsMargins(24, 22, 24, 22);
    card->body().setSpacing(14);
    card->body().addLayout(header);
    card->body().addWidget(m_form);
    card->body().addLayout(buttons);
    card->body().addLayout(browserRow);
    card->body().addWidget(m_note);
    card->body().addWidget(m_stepsView);
    return centredAndScrolling(card);
}

void ClustersWindow::list()
{
    m_profiles.setRows(profileRows(m_store.all(), m_probes, m_open));
    m_list->parentWidget()->setVisible(!m_store.all().empty());
    m_firstImport->setVisible(m_store.all().empty());
    const auto shown = m_store.withId(m_form->profile().id);
    m_title->setText(shown ? shown->name : tr("Connect to a cluster"));
}

void ClustersWindow::showOpen(const QHash<QString, OpenFacts> &open)
{
    m_open = open;
    list();
}

void ClustersWindow::promptForPassphrase(const QString &id, const QString &message)
{
    m_list->selectKey(id);
    showError(message);
    m_form->focusPassphrase();
}

void ClustersWindow::showProbeResults(const std::vector<ProbeResult> &probes, const std::vector<DesktopNotification> &active, bool hasTray)
{
    m_probes = probes;
    list();
    QStringList messages;
    for (const DesktopNotification &notification : active)
        messages.append(tr("%1: %2").arg(notification.title, notification.text));
    if (!active.empty())
        m_alarm->showMessage(active.front().state, {}, messages.join(u' '));
    else if (!probes.empty() && !hasTray)
        m_alarm->showMessage(State::Info, tr("This desktop has no system tray."),
                             tr("Clusters are monitored while a window is open, and problems are shown here."));
    else
        m_alarm->clear();
}

void ClustersWindow::showError(const QString &message)
{
    m_note->showMessage(State::Warning, {}, message);
}

void ClustersWindow::edit(const QString &id)
{
    const Profile typed = m_form->profile();
    if (typed.id == id)
        return;
    if (typed == m_store.withId(typed.id).value_or(Profile()))
        m_drafts.remove(typed.id);
    else
        m_drafts.insert(typed.id, typed);
    m_test.reset();
    m_stepsView->hide();
    m_note->clear();
    m_form->setProfile(m_drafts.value(id, m_store.withId(id).value_or(Profile())));
    list();
    if (m_drafts.contains(id))
        m_note->showMessage(State::Info, {}, tr("This profile has unsaved changes."));
}

std::optional<Profile> ClustersWindow::save()
{
    const Profile typed = m_form->profile();
    const auto before = m_store.withId(typed.id);
    const auto tls = tlsOf(typed, passphraseOf(typed));
    // the passphrase is requested when the profile is opened
    const bool isUsable = tls || (lacksPassphrase(tls.error()) && m_form->passphrase().isEmpty());
    const auto stored = isUsable ? m_store.put(typed) : tl::unexpected(tls.error());
    if (!stored) {
        showError(stored.error().detail);
        if (checked(typed)) // the problem is the name or a file
            m_form->showAdvanced();
        return std::nullopt;
    }
    if (before && before->keepsSecret && (!stored->keepsSecret || stored->user != before->user || stored->usesToken != before->usesToken))
        m_keychain.forget(stored->id);
    keepPassphrase(before, *stored);
    m_note->clear();
    m_drafts.remove(typed.id);
    m_form->adopt(*stored);
    list();
    m_list->setCurrentIndex(m_list->rows().mapFromSource(m_profiles.find(stored->id)));
    if (before != *stored)
        Q_EMIT edited(stored->id);
    return *stored;
}

Secret ClustersWindow::passphraseOf(const Profile &profile) const
{
    const Secret typed = m_form->passphrase();
    return typed.isEmpty() ? m_keychain.cached(passphraseId(profile)) : typed;
}

void ClustersWindow::keepPassphrase(const std::optional<Profile> &before, const Profile &stored)
{
    const auto keeps = [](const Profile &profile) { return profile.keepsSecret && !profile.certificateFile.isEmpty(); };
    const Secret passphrase = passphraseOf(stored);
    if (before && keeps(*before) && !keeps(stored))
        m_keychain.forget(passphraseId(stored));
    if (passphrase.isEmpty())
        return;
    if (keeps(stored))
        m_keychain.write(passphraseId(stored), passphrase);
    else
        m_keychain.cache(passphraseId(stored), passphrase);
}

void ClustersWindow::open()
{
    const Credentials credentials = m_form->credentials();
    if (const auto profile = save()) {
        m_form->setProfile(*profile);
        Q_EMIT openRequested(*profile, credentials);
    }
}

void ClustersWindow::openWithBrowser()
{
    if (const auto profile = save()) {
        m_form->setProfile(*profile);
        Q_EMIT browserSignInRequested(*profile);
    }
}

void ClustersWindow::test()
{
    const auto profile = checked(m_form->profile());
    if (!profile)
        return showError(profile.error().detail);
    m_test = std::make_unique<QObject>();
    m_steps.setRows({});
    m_stepsView->show();
    m_note->showMessage(State::Info, {}, tr("Testing…"));
    const Credentials typed = m_form->credentials();
    const auto stored = m_store.withId(profile->id);
    if (!typed.secret.isEmpty() || !stored || !stored->keepsSecret)
        return runTest(*profile, typed);
    m_keychain.read(profile->id, m_test.get(),
                    [this, tried = *profile](const Secret &secret) { runTest(tried, credentialsOf(tried, secret)); });
}

void ClustersWindow::runTest(const Profile &profile, const Credentials &credentials)
{
    auto *run = new ConnectionTest(profile, credentials, m_store.certificatesFile(), m_test.get());
    connect(run, &ConnectionTest::stepped, this, [this, run] {
        m_steps.setRows(stepRows(run->steps()));
        m_stepsView->scrollToBottom();
    });
    connect(run, &ConnectionTest::ended, this, [this, run] {
        const auto bad = std::ranges::find(run->steps(), TestStep::Outcome::Failed, &TestStep::result);
        if (bad == run->steps().end())
            m_note->showMessage(State::Ok, {}, tr("The connection test passed."));
        else
            m_note->showMessage(State::Down, tr("%1 failed.").arg(bad->name),
                                bad->node.isEmpty() ? bad->text : tr("%1: %2").arg(bad->node, bad->text));
    });
    run->start(passphraseOf(profile));
}

void ClustersWindow::confirmRemove()
{
    if (const auto profile = m_store.withId(m_form->profile().id))
        m_note->confirmDestructive(tr("Remove the profile %1?").arg(profile->name), tr("The cluster itself is not changed."), tr("Remove"),
                                   {});
}

void ClustersWindow::remove()
{
    const auto profile = m_store.withId(m_form->profile().id);
    if (!profile)
        return;
    if (const auto removed = m_store.remove(profile->id); !removed)
        return showError(removed.error().detail);
    if (profile->keepsSecret)
        m_keychain.forget(profile->id);
    if (profile->keepsSecret && !profile->certificateFile.isEmpty())
        m_keychain.forget(passphraseId(*profile));
    edit(m_list->selectedKeys().value(0));
    Q_EMIT edited(profile->id);
}

void ClustersWindow::importFrom(const QString &path)
{
    const auto imported = m_store.importFrom(path);
    if (!imported)
        return showError(imported.error().detail);
    const QString skipped = tr("Skipped, because profiles with these names exist: %1").arg(imported->skipped.join(u", "_s));
    m_note->showMessage(imported->skipped.isEmpty() ? State::Ok : State::Info, tr("Imported: %1.").arg(imported->added.size()),
                        imported->skipped.isEmpty() ? imported->added.join(u", "_s) : skipped);
}

void ClustersWindow::exportTo(const QString &path)
{
    if (const auto exported = m_store.exportTo(path); !exported)
        return showError(exported.error().detail);
    m_note->showMessage(State::Ok, tr("Exported."), tr("%1 contains no password, token or key.").arg(path));
}

} // namespace mdash::console

#include "moc_clusterswindow.cpp"
